/** Simulates runs that have no written guide, and replays their choices with a rule on. */
import { apply } from '#kernel/kernel.ts';
import { permittedScript, scriptScheduler, clockScheduler, type Scheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Millis, RuleId } from '#model/protocol.ts';
import type { Scenario, Trace } from '#model/trace.ts';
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

export function guidedRun(plugin: ProtocolPlugin, { scenario, until, violates }: ScenarioPreset): GuidedRun {
  return { plugin, trace: { version: 1, scenario, script: [], length: 0 }, until, violates };
}

/** Plays the run up to its violation or its end. Yields after each event. */
export function* playGuidedRun({ plugin, trace, until, violates }: GuidedRun): Generator<undefined, Branch> {
  const { scenario, script, length } = trace;
  return yield* living(
    plugin,
    scenario,
    scriptScheduler(script, clockScheduler(scenario)),
    until,
    ({ moments, checkStates }) =>
      length > 0 ? moments.length > length : checkStates.at(-1)!.violated.some(({ property }) => property === violates),
  );
}

/** Replays the same choices up to the same time, with a rule on. */
export function playWithRule(
  plugin: ProtocolPlugin,
  trace: Trace,
  rule: RuleId,
  until: Millis,
): Generator<undefined, Branch> {
  return playPermitted(plugin, { ...trace, scenario: varied(trace.scenario, `rule ${rule} on`) }, until);
}

/** Replays choices from another run, skipping those that are not possible in this one. */
export function* playPermitted(
  plugin: ProtocolPlugin,
  { scenario, script }: Trace,
  until: Millis,
): Generator<undefined, Branch> {
  const branch = yield* living(
    plugin,
    scenario,
    permittedScript(plugin.protocol, scenario, script),
    until,
    () => false,
  );
  return { ...branch, script: script.filter(([seq, , choice]) => branch.moments[seq + 1]?.choice === choice) };
}

function* living(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  scheduler: Scheduler,
  until: Millis,
  ends: (branch: Branch) => boolean,
): Generator<undefined, Branch> {
  const branch = firstBranch(plugin, scenario);
  while (!ends(branch)) {
    const { world } = branch.moments.at(-1)!;
    const next = scheduler(world);
    if (next === null || Math.max(next[0], world.now) > until) break;
    extend(branch, apply(plugin.protocol, scenario, world, next[1], next[0]));
    yield;
  }
  return branch;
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
