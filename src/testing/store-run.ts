/** Runs the whole store for tests. */
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { Millis, Params } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import storePlugin from '#protocols/store/index.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import type { Message } from '#protocols/store/node/wire.ts';
import { measuredRun, type MeasuredRun } from './measured-run.ts';

export type StoreMoment = Moment<State, Message, Durable>;

/** Throws if a node's code threw or a line of the plan was skipped. */
export function measureStore(scenario: Scenario, until: Millis, warmUp = 0): MeasuredRun {
  const run = measuredRun(storePlugin, scenario, { until, warmUp });
  const problem = run.marks.find((mark) => mark.kind === 'error' || (mark.kind === 'plan' && mark.skipped));
  if (problem !== undefined) throw new Error(JSON.stringify(problem));
  return run;
}

export function playStore(scenario: Scenario, until: Millis): readonly StoreMoment[] {
  return [...play(storePlugin.protocol, scenario, clockSchedulerUntil(scenario, until), 200_000)] as StoreMoment[];
}

export function notesNamed(moments: readonly StoreMoment[], name: string): readonly Params[] {
  return moments.flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.type === 'note' && effect.note === name ? [effect.with] : [])),
  );
}

/** The state of each property that has failed. */
export function failuresOf({ properties }: MeasuredRun): { readonly [property: string]: string } {
  return Object.fromEntries(
    properties.flatMap(({ name, state, failure }) => (failure === null ? [] : [[name, state]])),
  );
}
