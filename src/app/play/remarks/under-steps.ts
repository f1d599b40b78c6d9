/** Finds the step under which the list of steps shows each remark. */
import type { Lab } from '#app/lab.ts';
import { isAt, isWriting, runOnScreen, type Place, type Remark } from '#app/play/handout.ts';
import type { ListedStep } from '#app/play/repeat/step-list.ts';
import { placeOnScreen } from './on-screen.ts';
import { rankOf } from './places.ts';

/** The remarks that have a place. A reader gets only those that they have reached. */
export function visibleRemarks(lab: Lab): readonly Remark[] {
  if (lab.screen.work.entry.runs.length !== 1) return [];
  const here = placeOnScreen(lab);
  const isReached = (remark: Remark): boolean => isAt(lab, remark, here) || rankOf(remark.place!) < rankOf(here);
  return runOnScreen(lab)?.remarks.filter((remark) => remark.place && (isWriting(lab) || isReached(remark))) ?? [];
}

/** The index of the last step before the place, or -1 if there is none. */
export function stepBefore(steps: readonly ListedStep[], { kind, to, at }: Place): number {
  if (kind === 'start') return -1;
  return steps.findLastIndex((step) => (step.event === null ? step.miss === null && step.at <= at : step.event <= to));
}
