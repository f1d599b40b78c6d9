/** Uses the list of steps as its drawer does, in a lab without a page. */
import type { Lab } from '#app/lab.ts';
import { changeSteps } from '#app/play/compare/change-run.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { printAction } from '#app/play/steps/action-text.ts';
import { editStep } from '#app/play/steps/edit.ts';
import { rowOf } from '#app/play/steps/rows.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { nextRound } from '#app/play/stepping/step-round.ts';
import type { Branch } from '#app/run/branch.ts';
import { assert } from '#base/assert.ts';
import type { Language } from '#model/language.ts';

const MAX_PRESSES = 60;

export const branchOf = (lab: Lab): Branch => lab.store.getState().branch;

/** One line per row, such as `700 Crash n1 (leader)`, followed by its note. */
export function listedRows(lab: Lab, language: Language = 'en'): readonly string[] {
  const branch = branchOf(lab);
  return stepsOf(branch).map((step) => {
    const { label, tags, note } = rowOf(branch, step, language);
    return [step.at, label, ...tags.map((tag) => `(${tag})`), note].join(' ').trim();
  });
}

/** The text of each row's Action field. */
export function listedActions(lab: Lab): readonly string[] {
  return stepsOf(branchOf(lab)).map((step) => printAction(branchOf(lab), step));
}

/** Submits a row's form, or the one for a new step if `index` is null. Returns the error with its field, if there is one. */
export async function submitStep(
  lab: Lab,
  index: number | null,
  fields: { readonly time?: string; readonly action?: string },
): Promise<string | null> {
  const steps = stepsOf(branchOf(lab));
  const shown = index === null ? null : { time: `${steps[index]!.at} ms`, action: listedActions(lab)[index]! };
  const result = editStep(branchOf(lab), steps, index, { time: '', action: '', ...shown, ...fields });
  if (result !== null && 'field' in result) return `${result.field}: ${result.message.en}`;
  if (result !== null) await changeSteps(lab, result.steps, index === null ? result.step.at : 0);
  return null;
}

export function deleteStep(lab: Lab, index: number): Promise<void> {
  return changeSteps(lab, stepsOf(branchOf(lab)).toSpliced(index, 1));
}

export async function playToConclusion(lab: Lab): Promise<void> {
  const controller = controllerOf(lab);
  for (let presses = 0; !controller.isConcluded; presses += 1) {
    assert(presses < MAX_PRESSES, 'the run concludes');
    await nextRound(controller, { isAnimated: false });
  }
}
