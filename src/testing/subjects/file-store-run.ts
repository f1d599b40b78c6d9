/** Runs and checks a plan on the file store, for tests. */
import { items } from '#base/sequence.ts';
import { NO_HISTORY, recordMoment } from '#checks/history.ts';
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, Plain } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import fileStorePlugin from '#protocols/file-store/index.ts';
import type { FileStoreNotes, FileStoreRule } from '#protocols/file-store/node/notes.ts';
import { serversFor } from '#protocols/file-store/node/settings.ts';
import type { FileMoment, FileWorld } from '#protocols/file-store/verify/health.ts';
import type { Observed } from '#protocols/file-store/verify/observer.ts';
import { FIXED_LATENCY } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { expect } from 'vitest';
import { errorsIn } from '#testing/runs/run-and-check.ts';

export interface FileRunOptions {
  readonly config?: Scenario['config'];
  readonly off?: readonly FileStoreRule[];
  /** Replaces the protocol, to plant a fault in it. */
  readonly protocol?: ProtocolPlugin['protocol'];
}

export interface FileRun {
  readonly moments: readonly FileMoment[];
  readonly world: FileWorld;
  readonly observed: Observed;
  /** For each property that failed: `violated`, or the reason why it was not guaranteed. */
  readonly failures: { readonly [property: string]: string };
  /** The result of each operation, or its outcome if it has none. */
  readonly results: readonly Plain[];
  notes<N extends keyof FileStoreNotes>(note: N): readonly FileStoreNotes[N][];
}

export function fileScenario(plan: string, { config = {}, off = [] }: FileRunOptions = {}): Scenario {
  const nodes = { servers: serversFor(config), clients: ['c1', 'c2'] };
  const sorted = parsePlan(plan).toSorted(([a], [b]) => a - b);
  return { protocol: 'file-store', ...nodes, config, off, seed: 1, network: FIXED_LATENCY, plan: sorted, disks: {} };
}

/** Also checks that no node threw, that every line of the plan ran, and that every failure and note has a proper text. */
export function runFiles(until: Millis, plan: string, options: FileRunOptions = {}): FileRun {
  const scenario = fileScenario(plan, options);
  const { protocol = fileStorePlugin.protocol } = options;
  const moments = [...play(protocol, scenario, clockSchedulerUntil(scenario, until), 50_000)] as FileMoment[];
  let checked = initialCheckState(fileStorePlugin, scenario);
  for (let at = 1; at < moments.length; at += 1)
    checked = checkMoment(fileStorePlugin, checked, moments[at]!, moments[at - 1]!.world);
  const { world } = moments.at(-1)!;
  const notes = moments.flatMap(({ effects }) => effects.filter((effect) => effect.type === 'note'));
  const strings = fileStorePlugin.strings.en;
  const texts = [
    ...notes.map((note) => Object.values(strings.notes[note.note]!(note.with, 'n1', scenario.off)).join(' ')),
    ...[...checked.violated, ...checked.excused.map(({ failure }) => failure)].map(({ property, params }) =>
      strings.properties[property]!.violation(params),
    ),
  ];
  expect(texts.filter((text) => /undefined|null|NaN|\[object/.test(text))).toEqual([]);
  expect([...errorsIn(world), ...moments.flatMap(({ refused }) => refused ?? [])]).toEqual([]);
  return {
    moments,
    world,
    observed: checked.observed as Observed,
    failures: Object.fromEntries([
      ...checked.excused.map(({ property, exemption }) => [property, exemption.kind]),
      ...checked.violated.map(({ property }) => [property, 'violated']),
    ]),
    results: items(moments.reduce(recordMoment, NO_HISTORY).operations).map(
      ({ returned }) => returned?.result ?? returned?.outcome ?? 'pending',
    ),
    notes: (name) => notes.flatMap(({ note, with: params }) => (note === name ? [params as never] : [])),
  };
}
