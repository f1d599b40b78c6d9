/**
 * An exercise is a starting run plus a question about what happens next, a goal to reach, or both. Challenges are
 * built-in exercises. `checks/goals` evaluates the goal as a branch grows, and `attempt.ts` grades the branch.
 *
 * A student's link holds the whole exercise and its starting run, so that starting over always works. A link holds only
 * one branch, so a goal must be reachable on one: a challenge with two coordinator crashes uses two transactions.
 */
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { cachedPerObject } from '#base/maps.ts';
import { reachedAt } from '#checks/goals/evaluate.ts';
import type { Goal } from '#model/story/guide.ts';
import type { Millis } from '#model/protocol.ts';
import { traceUntil, type Trace } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import type { Challenge } from './challenges.ts';
import { playOn } from '#app/run/simulate.ts';

export interface Option {
  readonly say: string;
  /** The condition under which this option is right, or `OTHERWISE`. */
  readonly comes: Goal;
}

/** The form that a teacher fills in. Omitted fields are empty. */
export interface ExerciseForm {
  readonly title: string;
  readonly question: string;
  readonly options: readonly Option[];
  readonly task: string;
  readonly goal: Goal;
  readonly hint: string;
}

export interface Exercise extends ExerciseForm {
  /** Ends where the student takes over. It is never extended; only copies of it are. */
  readonly start: Branch;
  /** The option that comes true and when it does, or null if there is no question. */
  readonly key: Answer | null;
  /** The number of actions in the shortest known solution. */
  readonly best: number | null;
  readonly challenge: Challenge | null;
  /** The fragment of a link that opens it, without `#`. */
  readonly address: string;
}

export interface Answer {
  readonly option: number;
  readonly seq: number;
}

/** The option that is right if no other comes true. */
export const OTHERWISE = 'else';

export const FORM_LIMITS = { title: 80, text: 300, option: 80, options: 6 } as const;

/** How far a run is played to answer a question. Saved links depend on both figures. */
export const HORIZON: { readonly time: Millis; readonly events: number } = { time: 10_000, events: 5_000 };

export function lastSeq({ moments }: Branch): number {
  return moments.length - 1;
}

/** Returns the trace up to a moment. Past the end of the branch, the run continues without manual actions. */
export function traceOf(branch: Branch, length = lastSeq(branch)): Trace {
  return traceUntil(branch.scenario, branch.script, length);
}

/**
 * Returns the run that follows if the student does nothing. It is cached, because the form is validated on every
 * keystroke.
 */
export const untouchedRun = cachedPerObject((start: Branch): Branch => {
  const { seq, now } = start.moments.at(-1)!.world;
  return playOn(cutAfter(start, seq), now + HORIZON.time, Math.min(seq + HORIZON.events, LIMITS.moments));
});

export function reachedUntouched(goal: Goal, start: Branch): number | null {
  return reachedAt(goal, untouchedRun(start), lastSeq(start));
}
