import { listClicks } from '#app/play/repeat/step-list.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Language } from '#model/language.ts';
import { print } from '#model/text.ts';
import { rowOf } from './rows.ts';

/** A branch that is named after one of its choices is shown with that step's label. Other names are shown as they are. */
export function branchName(branch: Branch, language: Language): string {
  const { name, parent, script } = branch;
  const line = script.find(([seq, , choice]) => seq >= (parent?.seq ?? 0) && print(choice) === name);
  const step = line && listClicks(branch).find(({ event }) => (event ?? 0) > line[0]);
  return step === undefined ? name : rowOf(branch, step, language).label;
}
