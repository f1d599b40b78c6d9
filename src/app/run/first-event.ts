import { goalTest } from '#checks/goals/goals.ts';
import type { Goal } from '#model/guide.ts';
import type { Branch } from './branch.ts';

/** The first event after one and up to another that meets a goal, as a guide reads it; null: none does. */
export function firstEvent({ moments, checkStates }: Branch, goal: Goal, after: number, upTo: number): number | null {
  const test = goalTest(goal);
  for (let seq = after + 1; seq <= upTo; seq += 1)
    if (test({ moment: moments[seq]!, was: moments[seq - 1]!.world, checkState: checkStates[seq]! })) return seq;
  return null;
}
