import { goalTest } from '#checks/goals/goals.ts';
import type { Goal } from '#model/story/guide.ts';
import type { Branch } from './branch.ts';

/** Returns the first event in (`after`, `upTo`] that meets a guide's goal, or null. */
export function firstEvent({ moments, checkStates }: Branch, goal: Goal, after: number, upTo: number): number | null {
  const test = goalTest(goal);
  for (let seq = after + 1; seq <= upTo; seq += 1)
    if (test({ moment: moments[seq]!, was: moments[seq - 1]!.world, checkState: checkStates[seq]! })) return seq;
  return null;
}
