/**
 * A suite runs the same experiments on several systems. The comparison pages and their reference pages show its
 * results. No results are stored: the page computes them in short slices when it opens, and only the expectations from
 * the sources are text.
 */
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS, type Moment } from '#model/world.ts';

/** `System` names a column of the table, and `Id` a row. */
export interface Suite<System extends string = string, Id extends string = string> {
  readonly systems: readonly System[];
  readonly experiments: readonly Id[];
  /** The systems that are offered first for a side-by-side run. */
  readonly pair: readonly [System, System];
  protocolOf(system: System): string;
  /** `plugin` is null until it has loaded. */
  titleOf(system: System, plugin: ProtocolPlugin | null, language: Language): string;
  describe(id: Id, language: Language): { readonly title: string; readonly text: string };
  planOf(id: Id): string;
  /** Runs the experiment, yielding periodically so that the caller stays responsive. */
  run(plugin: ProtocolPlugin, system: System, id: Id): Generator<undefined, Cell>;
}

/** A finished run. `seq` is the event that shows its result, and `length` is its last event. */
export interface FinishedRun {
  readonly scenario: Scenario;
  readonly seq: number;
  readonly length: number;
}

export interface Cell extends FinishedRun {
  readonly plugin: ProtocolPlugin;
  /** `bad`: data was lost or damaged. `warn`: the service was unavailable or out of date. */
  readonly severity: 'bad' | 'warn' | null;
  /** `result` comes from the run. `remark` is what the system's design or documentation predicts. */
  describe(language: Language): { readonly result: string; readonly remark: string };
}

export function momentsOf({ protocol }: ProtocolPlugin, scenario: Scenario, until: Millis): Generator<Moment> {
  return play(protocol, scenario, clockSchedulerUntil(scenario, until), LIMITS.moments);
}
