/** Runs the whole store for tests. */
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { Millis, Params } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import storePlugin from '#protocols/store/index.ts';
import { logOf } from '#protocols/store/node/logs.ts';
import type { Machine } from '#protocols/store/node/machine-state.ts';
import type { StoreClaims } from '#protocols/store/node/notes.ts';
import { replicaIn, type Durable, type State } from '#protocols/store/node/state.ts';
import type { Item, Message, Operation } from '#protocols/store/node/wire.ts';
import { measuredRun, type MeasuredRun } from '#testing/runs/measured-run.ts';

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

export function claimsNamed<C extends keyof StoreClaims>(
  moments: readonly StoreMoment[],
  name: C,
): readonly StoreClaims[C][] {
  const facts = moments.flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.type === 'fact' ? [effect.fact] : [])),
  );
  return facts.flatMap((fact) => (fact.type === 'claims' && fact.claim === name ? [fact.with as StoreClaims[C]] : []));
}

/** The requests that have ended, in that order. */
export function repliesIn(moments: readonly StoreMoment[]) {
  const effects = moments.flatMap((moment) => moment.effects);
  const begun = new Map(
    effects.flatMap((one) => (one.type === 'invoke' ? [[one.op, one.command as Operation] as const] : [])),
  );
  return effects.flatMap((one) => {
    if (one.type !== 'reply') return [];
    const { op, key } = begun.get(one.op)!;
    return [{ op, key, outcome: one.outcome, item: one.result as Item | null }];
  });
}

/** A storage node's state machine at the end of the run. */
export function machineOf(moments: readonly StoreMoment[], node: string): Machine {
  const { env, log } = replicaIn(moments.at(-1)!.world.nodes[node]!.state)!;
  return logOf(env).machine(log);
}

/** The state of each property that has failed, except `RequestsSucceed`, for which the counts say more. */
export function failuresOf({ properties }: MeasuredRun): { readonly [property: string]: string } {
  return Object.fromEntries(
    properties.flatMap(({ name, state, failure }) =>
      failure === null || name === 'RequestsSucceed' ? [] : [[name, state]],
    ),
  );
}
