/** The names of the futures that were kept. */
import { useLab, useLabState, useWords } from '#ui/use-lab.ts';
import { DialogFrame, Field } from './DialogFrame.tsx';
import { TextInput } from './TextInput.tsx';
import { dialogWords } from './strings/strings.ts';

export function BranchesDialog() {
  const lab = useLab();
  const words = useWords(dialogWords).branches;
  const branches = useLabState((state) => state.branches);
  return (
    <DialogFrame title={words.title} text={words.text}>
      {branches.map(({ id, name }) => (
        <Field key={id} label={words.name(id)}>
          <TextInput
            initial={name}
            placeholder={words.first}
            maxLength={60}
            commit={(typed) => lab.renameBranch(id, typed.trim())}
            entered={() => lab.openDialog(null)}
          />
        </Field>
      ))}
    </DialogFrame>
  );
}
