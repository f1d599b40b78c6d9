/** Finds out whether an attempt reaches its goal if the student only waits. */
import { MOST_EVENTS_AHEAD } from '#app/narration/rounds/reading.ts';
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { parseGoal, type Formula } from '#checks/goals/syntax/parse.ts';
import type { Millis } from '#model/protocol.ts';
import { LIMITS, type Moment } from '#model/world.ts';
import { watchAttempt } from './attempt.ts';
import { HORIZON, lastSeq, type Exercise } from './exercise.ts';
import { playOn } from '#app/run/simulate.ts';

/** The number of events that are simulated between two checks of the goal. */
const BATCH_EVENTS = 100;

/** The moment at which the goal is reached, which may lie beyond the end of the branch. The branch is not changed. */
export function findGoalAhead(exercise: Exercise, branch: Branch): Moment | null {
  const { seq, now } = branch.moments.at(-1)!.world;
  const wait = longestWait(parseGoal(exercise.goal));
  const last = Math.min(seq + (wait > 0 ? MOST_EVENTS_AHEAD : HORIZON.events), LIMITS.moments);
  const copy = cutAfter(branch, seq);
  const check = watchAttempt(exercise, copy);
  for (let checked = -1; checked < lastSeq(copy);) {
    const { reached, changed, obstacle } = check();
    if (reached !== null) return copy.moments[reached]!;
    if ((changed ?? obstacle) !== null) break;
    checked = lastSeq(copy);
    playOn(copy, now + wait + HORIZON.time, Math.min(checked + BATCH_EVENTS, last));
  }
  return null;
}

/** An upper bound on the time that the goal itself asks for, as in `for 20s`. */
function longestWait(formula: Formula): Millis {
  if (formula.type === 'condition') return 0;
  if ('left' in formula) return longestWait(formula.left) + longestWait(formula.right);
  return longestWait(formula.inner) + (formula.type === 'for' || formula.type === 'after' ? formula.time : 0);
}
