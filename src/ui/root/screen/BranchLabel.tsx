/** A branch's number and name. It is loaded lazily, because it needs the labels of the steps. */
import { branchName } from '#app/play/steps/branch-name.ts';
import type { Branch } from '#app/run/branch.ts';
import { commonStrings } from '#ui/shared/strings/en.ts';
import { useLabState } from '#ui/shared/use-lab.ts';

export function BranchLabel({ branch }: { readonly branch: Branch }) {
  const language = useLabState((state) => state.language);
  const strings = commonStrings[language];
  return strings.branch(branch.id, branchName(branch, language) || strings.firstBranch);
}
