/** Simulates runs that have no written guide, and replays their choices with a rule on. */
import { carriedMoments } from '#app/play/repeat/carry-over.ts';
import { simulate } from '#app/run/simulate.ts';
import { scriptScheduler, clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Millis, RuleId } from '#model/protocol.ts';
import type { Trace } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { varied } from './variation.ts';

/** A run that needs a guide. */
export interface GuidedRun {
  readonly plugin: ProtocolPlugin;
  /** Its length is 0 if it has not been computed yet. Otherwise it ends at the violation. */
  readonly trace: Trace;
  /** The latest time at which it ends, in virtual ms. */
  readonly until: Millis;
  /** The property or consistency guarantee that it violates, or null. */
  readonly violates: string | null;
}

type Repeatable = Omit<GuidedRun, 'violates'>;

export function guidedRun(plugin: ProtocolPlugin, { scenario, until, violates }: ScenarioPreset): GuidedRun {
  return { plugin, trace: { version: 1, scenario, script: [], length: 0 }, until, violates };
}

/** Plays the run up to its violation or its end. Yields after each event. */
export function* playGuidedRun({ plugin, trace, until, violates }: GuidedRun): Generator<undefined, Branch> {
  const { scenario, script, length } = trace;
  const branch = firstBranch(plugin, scenario);
  const scheduler = scriptScheduler(script, clockScheduler(scenario));
  for (const moment of simulate(branch, branch.moments[0]!.world, scheduler)) {
    if (moment.world.now > until) break;
    extend(branch, moment);
    const { violated } = branch.checkStates.at(-1)!;
    if (length > 0 ? moment.world.seq >= length : violated.some(({ property }) => property === violates)) break;
    yield;
  }
  return branch;
}

/** Repeats the actions of a guided run up to `until`, with a rule on. */
export function playWithRule(guided: Repeatable, rule: RuleId): Generator<undefined, Branch> {
  return playVariation(guided, `rule ${rule} on`);
}

/** Repeats the actions of a guided run on a variation of its scenario, in the same way as the Rules drawer. */
export function* playVariation({ plugin, trace, until }: Repeatable, variation: string): Generator<undefined, Branch> {
  const length = (trace.script.at(-1)?.[0] ?? -1) + 1;
  const original =
    length === 0
      ? firstBranch(plugin, trace.scenario)
      : yield* playGuidedRun({ plugin, trace: { ...trace, length }, until, violates: null });
  const branch = firstBranch(plugin, varied(trace.scenario, variation));
  const moments = carriedMoments({ ...original, script: [...trace.script] }, branch, { until });
  for (let next = moments.next(); ; next = moments.next()) {
    if (next.done === true) return { ...branch, script: [...next.value.trace.script] };
    extend(branch, next.value);
    yield;
  }
}

/** Yields the events at which two runs differ, for as long as they make the same choices. */
export function* differences(
  one: Branch,
  other: Branch,
  look: (moment: Moment) => unknown = ({ effects }) => effects,
): Generator<number> {
  const length = Math.min(one.moments.length, other.moments.length);
  for (let seq = 1; seq < length; seq += 1) {
    const [here, there] = [one.moments[seq]!, other.moments[seq]!];
    if (JSON.stringify(here.choice) !== JSON.stringify(there.choice)) return;
    if (JSON.stringify(look(here)) !== JSON.stringify(look(there))) yield seq;
  }
}
