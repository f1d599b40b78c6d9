/** Tests that random tests follow a requested shape and otherwise depend only on their seeds. */
import { expect, test } from 'vitest';
import { CATEGORY } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { Fuzzer } from './fuzzer.ts';
import { settingsError } from './settings-error.ts';
import { FAULT_KINDS, shaped, type Shape } from './shape.ts';

const loaded = await Promise.all(plugins.map(({ load }) => load()));
const named = (name: string): ProtocolPlugin => loaded.find(({ protocol }) => protocol.name === name)!;
const SEEDS = Array.from({ length: 40 }, (_, index) => index + 1);

async function testsOf(name: string, shape: Shape) {
  const randomTests = shaped(named(name), await named(name).randomTests(), shape);
  return SEEDS.map((seed) => randomTests(seed, []));
}

/** The kinds of faults in all runs together. */
const faultsIn = (tests: Awaited<ReturnType<typeof testsOf>>) =>
  new Set(
    tests.flatMap(({ scenario }) =>
      scenario.plan.flatMap(([, { type }]) => (CATEGORY[type] === 'fault' || type === 'fire' ? [type] : [])),
    ),
  );

sweep(loaded.map(({ protocol }) => protocol.name))('%s: only the requested faults occur', async (name) => {
  const tests = await testsOf(name, { faults: ['cut', 'loss'] });
  expect([...faultsIn(tests)].toSorted()).toEqual(['cut', 'loss']);
  expect(tests.filter(({ tears }) => tears > 0)).toEqual([]);
  expect(tests.filter(({ scenario }) => scenario.network.duplicate > 0)).toEqual([]);
});

test('each kind of fault can be requested on its own', { tags: 'slow' }, async () => {
  for (const kind of FAULT_KINDS) expect(faultsIn(await testsOf('raft', { faults: [kind], every: 50 })).size).toBe(1);
});

test('faults occur at the requested rate', { tags: 'slow' }, async () => {
  const count = async (every: number) =>
    (await testsOf('raft', { faults: ['crash'], every })).flatMap(({ scenario }) =>
      scenario.plan.filter(([, { type }]) => type === 'crash'),
    ).length;
  const [often, rarely] = [await count(50), await count(500)];
  expect(often / rarely).toBeGreaterThan(7);
  expect(often / rarely).toBeLessThan(14);
});

test('fixed settings are used, in clusters that support them', async () => {
  const tests = await testsOf('paxos', { settings: { quorums: 'grid', gridColumns: 3 } });
  for (const { scenario } of tests) {
    expect(scenario.config).toMatchObject({ quorums: 'grid', gridColumns: 3 });
    expect(settingsError(named('paxos'), scenario)).toBe(null);
  }
});

test('every run starts with the plan, and the cluster has the nodes that it names', { tags: 'slow' }, async () => {
  const plan = parsePlan('20ms fire n1 election\n300ms crash n5\n400ms request c2 put x 1');
  for (const { scenario, until, tearsFrom } of await testsOf('raft', { plan })) {
    expect(scenario.plan.slice(0, plan.length)).toEqual(plan);
    expect(scenario.plan.slice(plan.length).every(([at]) => at > 400)).toBe(true);
    expect([scenario.servers.includes('n5'), scenario.clients.includes('c2')]).toEqual([true, true]);
    expect([until > 400, tearsFrom]).toEqual([true, 400]);
  }
});

test('the same seed gives the same test, and the next seed another cluster', { tags: 'slow' }, async () => {
  const shape: Shape = { faults: ['pause'], every: 100 };
  const [tests, again] = [await testsOf('zab', shape), await testsOf('zab', shape)];
  expect(tests).toEqual(again);
  expect(new Set(tests.map(({ scenario }) => scenario.servers.length)).size).toBeGreaterThan(2);
});

test('a bug that needs one kind of fault is found only with that kind', { tags: 'slow' }, async () => {
  const raft = named('raft');
  const randomTests = await raft.randomTests();
  const hunt = (shape: Shape) =>
    new Fuzzer(raft, randomTests, {
      off: ['fsync-before-ack'],
      properties: ['LeaderCompleteness'],
      from: 1,
      step: 1,
      shape,
    }).advance(30_000);
  const found = hunt({ faults: ['crash'], every: 100 });
  expect(found).not.toBe(null);
  expect(found!.trace.scenario.plan.some(([, { type }]) => type === 'crash')).toBe(true);
  expect(hunt({ faults: ['duplication'], every: 100 })).toBe(null);
});
