/** Checks that each experiment's result matches what the service's documentation or source code predicts. */
import { runToEnd } from '#base/run-to-end.ts';
import { Run } from '#checks/fuzz/run.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { plugins } from '#protocols/index.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { expect, test } from 'vitest';
import { sample } from '#testing/vitest/sample.ts';
import { DEBATE } from './debate.ts';
import {
  EXPERIMENT_IDS,
  EXPERIMENTS,
  LOCK_SERVICES,
  type Experiment,
  type ExperimentId,
  type LockService,
} from './experiments.ts';
import { measure, type Finding } from './measure.ts';
import { scenarioOf } from './scenario.ts';

const services = await Promise.all(LOCK_SERVICES.map((name) => plugins.find((one) => one.name === name)!.load()));

type Expected = null | string | number | boolean | readonly [least: number, most: number];

/** The upper bounds allow for the messages of a handover and for a polling client. */
const LET_IN = [
  [1_000, 1_350],
  [1_000, 1_200],
  [4_500, 5_100],
  [2_200, 3_500],
  [1_000, 1_300],
  [1_000, 1_300],
  [1_000, 1_300],
] as const;
const all = (value: Expected) => LOCK_SERVICES.map(() => value);

/** The expected results, in the order of `LOCK_SERVICES`. */
const EXPECTED: { readonly [id in ExperimentId]: readonly Expected[] } = {
  'holder-crashes': LET_IN,
  'holder-cut-off': LET_IN,
  'stops-itself': [[550, 680], [1_000, 1_520], null, [1_000, 1_200], [900, 1_000], [900, 1_000], [900, 1_000]],
  'paused-unprotected': all('accepted'),
  paused: all('refused'),
  'server-dies': ['kept', 'kept', 'passed', 'kept', 'two', 'kept', 'none'],
  'power-failure': ['kept', 'kept', 'passed', 'kept', 'two', 'two', 'two'],
  'server-restarts': ['kept', 'kept', 'passed', 'kept', 'two', 'two', 'kept'],
  'clock-jumps': ['kept', 'kept', 'kept', 'kept', 'two', 'two', 'kept'],
  'clock-fast': [
    [500, 750],
    [500, 700],
    [1_500, 2_900],
    [1_100, 1_800],
    [500, 800],
    [1_000, 1_300],
    [500, 800],
  ],
  order: [true, true, false, false, false, false, false],
  wakes: [1, 1, 4, 1, 0, 0, 0],
  'round-trips': [2, 1, 2, 1, 1, 1, 1],
  tokens: [true, true, true, true, false, false, true],
};

function valueOf(found: Finding): unknown {
  switch (found.question) {
    case 'let-in':
    case 'stops':
      return found.after;
    case 'late-write':
      return found.write;
    case 'holders':
      return found.holders;
    case 'order':
      expect(found.promised ? found.order : found.order.toSorted()).toEqual(['c2', 'c3', 'c4', 'c5']);
      return found.promised;
    case 'wakes':
      return found.woken;
    case 'round-trips':
      return found.trips;
    case 'tokens':
      return found.tokens[1]! > found.tokens[0]!;
  }
}

test.each(EXPERIMENT_IDS)('%s', { tags: 'slow' }, (id) => {
  const values = services.map((plugin) => valueOf(runToEnd(measure(plugin, EXPERIMENTS[id])).finding));
  const wanted = EXPECTED[id].map((one) =>
    Array.isArray(one) ? expect.toSatisfy((value: number) => value >= one[0] && value <= one[1], String(one)) : one,
  );
  expect(values).toEqual(wanted);
});

function keepsAllRules({ protocol, rules }: ProtocolPlugin, { off = [], changes }: Experiment): boolean {
  const variation = changes?.[protocol.name as LockService] ?? '';
  return !rules.some(({ id }) => off.includes(id) || variation.includes(`rule ${id} off`));
}

const guarded = services.flatMap((plugin) =>
  EXPERIMENT_IDS.filter((id) => keepsAllRules(plugin, EXPERIMENTS[id])).map(
    (id) => [plugin.protocol.name, id, plugin] as const,
  ),
);

const sampled = sample('lock experiments', guarded, {
  oneIn: 6,
  name: ([name, id]) => `${name} ${id}`,
  groups: ([name, id]) => [name, id],
});

sweep(sampled)('with its rules on, %s violates no property in the experiment %s', (_name, id, plugin) => {
  const scenario = scenarioOf(plugin, EXPERIMENTS[id]);
  expect(scenario.off).toEqual([]);
  const run = new Run(plugin, { scenario, until: EXPERIMENTS[id].until }, clockScheduler(scenario));
  expect(run.advance(Infinity)!.violation).toBeNull();
});

test('every run in the debate is a scenario with a written guide', { tags: 'slow' }, async () => {
  for (const [name, scenario] of Object.values(DEBATE).flat()) {
    const guides = await services[LOCK_SERVICES.indexOf(name)]!.guides!();
    expect(Object.keys(guides.en)).toContain(scenario);
  }
});
