/** Repeats what happened in one run in another, such as one of another protocol. For the user's own changes, see `realise.ts`. */
import type { Branch } from '#app/run/branch.ts';
import type { Repeated, Step } from '#app/run/steps.ts';
import { linesOf } from '#app/share/step-lines.ts';
import { inSlices } from '#hosts/event-loop.ts';
import type { Millis } from '#model/protocol.ts';
import type { Trace } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { clicksOf, type Replay } from './clicks.ts';
import type { Setup } from './counterpart.ts';
import { Repeater } from './repeater.ts';

export interface CarriedOver {
  /** Ends at the same time as the original branch, unless that takes more than the allowed number of events. */
  readonly trace: Trace;
  /** The trace's moments, starting with the initial one. */
  readonly moments: readonly Moment[];
  /** What became of each step. */
  readonly repeated: readonly Repeated[];
  /** The steps that were not possible in the new run, as plan lines. */
  readonly leftOut: readonly string[];
}

interface CarryOptions {
  /** The user's steps in time order. By default, they are the clicks of the original. */
  readonly steps?: readonly Step[];
  /** The new run includes every event up to this time, or up to its last step if that is later. */
  readonly until?: Millis;
  readonly maxEvents?: number;
}

export function carryOver(from: Branch, to: Setup, options?: CarryOptions): Promise<CarriedOver> {
  return inSlices(carriedMoments(from, to, options));
}

/** Yields each event of the new run, without the initial moment. */
export function* carriedMoments(
  from: Branch,
  to: Setup,
  { steps = clicksOf(from), until, maxEvents }: CarryOptions = {},
): Generator<Moment, CarriedOver> {
  const repeater = new Repeater(to, maxEvents);
  const repeated: Repeated[] = [];
  for (const step of steps) {
    const origin = step.seq === undefined ? null : { run: from, seq: step.seq };
    repeated.push(yield* repeater.repeat(step, origin, step.at + repeater.delay));
  }
  yield* repeater.finish(from, until, repeater.delay);
  return resultOf(repeater.run, repeated);
}

export function resultOf({ scenario, script, moments }: Replay, repeated: readonly Repeated[]): CarriedOver {
  const trace: Trace = { version: 1, scenario, script, length: moments.length - 1 };
  return { trace, moments, repeated, leftOut: repeated.flatMap(leftOutLines) };
}

export function leftOutLines({ step, miss, failed = step.choices.slice(-1) }: Repeated): readonly string[] {
  if (miss === null || miss.kind === 'nothing-to-heal' || miss.kind === 'unchanged') return [];
  return linesOf({ ...step, choices: failed }).map((line) => `${step.at}ms ${line}`);
}
