/** An exercise: a run up to a moment, and a question about what comes next, a goal to reach, or both. A challenge is one. */
import { cutAfter, type Branch } from '#app/run/branch.ts';
import { reachedAt } from '#checks/goals/evaluate.ts';
import type { Goal } from '#model/guide.ts';
import type { Millis } from '#model/protocol.ts';
import { traceUntil, type Trace } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import type { Challenge } from './challenges.ts';
import { playOn } from './play-on.ts';

export interface Option {
  readonly say: string;
  /** Or `OTHERWISE`. */
  readonly comes: Goal;
}

/** What a teacher writes. Whatever is left out is empty. */
export interface ExerciseForm {
  readonly title: string;
  readonly question: string;
  readonly options: readonly Option[];
  readonly task: string;
  readonly goal: Goal;
  readonly hint: string;
}

export interface Exercise extends ExerciseForm {
  /** Ends where the student takes over. Never played on: copies are. */
  readonly start: Branch;
  /** The option that comes true, and the moment at which it does; null: nothing is asked. */
  readonly key: Answer | null;
  /** Actions in the shortest solution that is known. */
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
const HORIZON: { readonly time: Millis; readonly events: number } = { time: 10_000, events: 5_000 };

export function lastSeq({ moments }: Branch): number {
  return moments.length - 1;
}

/** The run up to a moment; beyond the branch's end, as it goes on by itself. */
export function traceOf(branch: Branch, length = lastSeq(branch)): Trace {
  return traceUntil(branch.scenario, branch.script, length);
}

const untouchedRuns = new WeakMap<Branch, Branch>();

/** What becomes of a start if nobody acts. Kept, because a form is checked at every key. */
export function untouchedRun(start: Branch): Branch {
  const { seq, now } = start.moments.at(-1)!.world;
  const run =
    untouchedRuns.get(start) ??
    playOn(cutAfter(start, seq), now + HORIZON.time, Math.min(seq + HORIZON.events, LIMITS.moments));
  untouchedRuns.set(start, run);
  return run;
}

export function reachedUntouched(goal: Goal, start: Branch): number | null {
  return reachedAt(goal, untouchedRun(start), lastSeq(start));
}
