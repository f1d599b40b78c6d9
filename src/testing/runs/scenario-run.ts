/** A scenario replayed to its end, with helpers for tests. */
import { items } from '#base/sequence.ts';
import { NO_HISTORY, recordMoment, type History } from '#checks/history.ts';
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { monitorMoment, initialMonitor, type Monitored } from '#checks/monitor.ts';
import { play } from '#kernel/replay.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { presetNamed, type ScenarioPreset } from '#model/scenario-preset.ts';
import { presetUnderName } from '#model/preset-versions.ts';
import type { Millis, NodeId, Plain } from '#model/protocol.ts';
import type { Refusal } from '#model/refusal.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';
import { expect } from 'vitest';

export interface ScenarioRun<Observed = unknown> {
  /** The names of the violated properties, and of the `sometimes` properties that were seen. */
  readonly violated: readonly string[];
  readonly sighted: readonly string[];
  /** Choices of its plan that were not possible. */
  readonly refused: readonly Refusal[];
  readonly observed: Observed;
  /** The final world. */
  readonly world: World;
  readonly history: History;
  /** Null if the plugin gives clients no consistency guarantee. */
  readonly monitor: Monitored | null;
  readonly moments: readonly Moment[];
}

/** The expected outcome of each scenario, including those opened under earlier names. */
export type ScenarioExpectations<Id extends string, Run> = { readonly [id in Id]: (run: Run) => void } & {
  readonly [earlier: string]: (run: Run) => void;
};

/** All scenario names, including earlier ones. */
export function namesOf({ scenarios }: ProtocolPlugin): readonly string[] {
  return scenarios.flatMap(({ id, also = [] }) => [id, ...also]);
}

export function presetOf(plugin: ProtocolPlugin, name: string): ScenarioPreset {
  return presetUnderName(presetNamed(plugin, name)!, name);
}

/** `changes` overrides fields of the preset's scenario. */
export function replayScenario<Observed>(
  plugin: ProtocolPlugin,
  id: string,
  changes: Partial<Scenario> = {},
): ScenarioRun<Observed> {
  const preset = presetOf(plugin, id);
  const scenario = { ...preset.scenario, ...changes };
  let verdict = initialCheckState(plugin, scenario);
  let history = NO_HISTORY;
  let monitor = initialMonitor(plugin.spec, scenario);
  const moments: Moment[] = [];
  for (const moment of play(plugin.protocol, scenario, clockScheduler(scenario), 100_000)) {
    if (moment.world.now > preset.until) break;
    const before = moments.at(-1)?.world;
    if (before !== undefined) verdict = checkMoment(plugin, verdict, moment, before);
    history = recordMoment(history, moment);
    monitor = monitorMoment(plugin.spec, monitor, moment);
    moments.push(moment);
  }
  for (const { property, params } of [...verdict.violated, ...verdict.sighted])
    expect(plugin.strings.en.properties[property]!.violation(params)).not.toMatch(/undefined|null|NaN|object/);
  return {
    violated: verdict.violated.map(({ property }) => property),
    sighted: verdict.sighted.map(({ property }) => property),
    refused: moments.flatMap(({ refused }) => (refused === null ? [] : [refused])),
    observed: verdict.observed as Observed,
    world: moments.at(-1)!.world,
    history,
    monitor,
    moments,
  };
}

/**
 * Expects that every planned choice was possible, and that the scenario violates its stated property, or none if it
 * states none.
 */
export function expectVerdict(plugin: ProtocolPlugin, id: string, { violated, refused }: ScenarioRun): void {
  const { violates } = presetOf(plugin, id);
  expect(refused).toEqual([]);
  if (violates === null) expect(violated).toEqual([]);
  else expect(violated).toContain(violates);
}

export interface NoteEntry<Params> {
  readonly node: NodeId;
  readonly at: Millis;
  readonly with: Params;
}

/** `NoteParams` maps the protocol's note names to their parameters. */
export function notesIn<NoteParams>() {
  return <N extends keyof NoteParams>({ moments }: ScenarioRun, note: N): readonly NoteEntry<NoteParams[N]>[] =>
    moments.flatMap(({ node, effects, world }) =>
      effects.flatMap((effect) =>
        effect.type === 'note' && effect.note === note
          ? [{ node: node!, at: world.now, with: effect.with as unknown as NoteParams[N] }]
          : [],
      ),
    );
}

/** The result of each of a client's operations, for example `put x 1 → null`. */
export function answersTo(
  { commands }: ProtocolPlugin,
  { history }: ScenarioRun,
  client: NodeId,
  textOf: (result: Plain) => string = String,
): readonly string[] {
  return items(history.operations)
    .filter((operation) => operation.client === client)
    .map(({ command, returned }) => {
      const answer = returned === null ? '…' : returned.outcome === 'ok' ? textOf(returned.result) : returned.outcome;
      return `${commands.print(command)} → ${answer}`;
    });
}
