/** Which place and which remark the screen shows. */
import type { Lab } from '#app/lab.ts';
import { endOfStart } from '#app/narration/rounds/stops.ts';
import { isAt, remarkAt, runOnScreen, type Place, type Remark } from '#app/play/handout.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { otherPlaceOnScreen } from './other-entries.ts';

/** While a round is playing, this is its end. */
export function placeOnScreen(lab: Lab): Place {
  const other = otherPlaceOnScreen(lab);
  if (other !== null) return other;
  const { roundTarget, showsConclusion, lull } = controllerOf(lab);
  const { branch, cursor } = lab.store.getState();
  const start = endOfStart(branch);
  const to = Math.max(start, roundTarget ?? (lull?.ending ? lull.since : cursor));
  const kind = showsConclusion ? 'conclusion' : to === start ? 'start' : 'round';
  return { kind, to, at: (branch.moments[to] ?? branch.moments.at(-1)!).world.now };
}

/** True while a press has not reached that place yet. Readers see its remark only then. */
export function isPlaceAhead(lab: Lab): boolean {
  const { cursor, time } = lab.store.getState();
  if (lab.paired !== null) return lab.screen.passingPace !== null && time < lab.paired.rounds.targetTime;
  return cursor < (controllerOf(lab).roundTarget ?? 0);
}

export function remarksOnScreen(lab: Lab): readonly Remark[] {
  const here = placeOnScreen(lab);
  return runOnScreen(lab)?.remarks.filter((remark) => isAt(lab, remark, here)) ?? [];
}

/** The text of those remarks. Returns '' if there is none. */
export function remarkOnScreen(lab: Lab): string {
  return remarkAt(lab, placeOnScreen(lab));
}
