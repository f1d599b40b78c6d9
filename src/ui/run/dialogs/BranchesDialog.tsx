/** The dialog for renaming branches. */
import { branchName } from '#app/play/steps/branch-name.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { DialogFrame, Field } from '#ui/shared/dialog/DialogFrame.tsx';
import { TextInput } from '#ui/shared/dialog/TextInput.tsx';
import { dialogStrings } from './strings/en.ts';

export function BranchesDialog() {
  const lab = useLab();
  const strings = useStrings(dialogStrings).branches;
  const { branches, branchId, language } = useLabState(({ branches, branchId, language }) => ({
    branches,
    branchId,
    language,
  }));
  return (
    <DialogFrame title={strings.title} text={strings.text}>
      {branches.map((branch) => (
        <Field key={branch.id} label={strings.name(branch.id)}>
          <TextInput
            initial={branchName(branch, language)}
            data-first={branch.id === branchId || undefined}
            onFocus={({ currentTarget }) => currentTarget.select()}
            placeholder={strings.first}
            maxLength={60}
            commit={(typed) => lab.renameBranch(branch.id, typed.trim())}
            entered={() => lab.openDialog(null)}
          />
        </Field>
      ))}
    </DialogFrame>
  );
}
