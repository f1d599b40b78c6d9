/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { planLineProblem } from '#app/share/plan-line-problem.ts';
import { assembleNew } from '#app/share/start-problem.ts';
import { pluginFor } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { countBetween } from '#testing/runs/measured-run.ts';
import {
  failuresOf,
  machineOf,
  measureStore,
  notesNamed,
  playStore,
  repliesIn,
  type StoreMoment,
} from '#testing/subjects/store-run.ts';
import plugin from './index.ts';
import { STORE_NOTES } from './node/notes.ts';
import { REPLICATIONS } from './node/settings.ts';
import { replicaIn } from './node/state.ts';
import type { Item, Operation } from './node/wire.ts';
import { storeScenario } from './scenarios/scenarios.ts';
import { LOG_CHECKERS } from './verify/log-checkers.ts';

const effectsOf = (moments: readonly StoreMoment[]) => moments.flatMap(({ effects }) => effects);
const resultsOf = (moments: readonly StoreMoment[]) =>
  effectsOf(moments).flatMap((effect) => (effect.type === 'reply' ? [effect.result as Item | null] : []));
const operationsOf = (moments: readonly StoreMoment[]) =>
  effectsOf(moments).flatMap((effect) => (effect.type === 'invoke' ? [effect.command as Operation] : []));

describe('every kind of replication', () => {
  test.each(REPLICATIONS)('%s serves all requests through a leader crash, and the copies converge', (replication) => {
    const plan = '1s crash leader:s2\n3s restart crashed:s2\n4s request c1 load off';
    const moments = playStore(storeScenario({ replication, shards: 2, rate: 100, snapshotEvery: 8 }, plan), 5_500);
    const crashed = moments.find(({ choice }) => choice?.type === 'crash')!.node;
    expect(crashed).toMatch(/^s2[abc]$/);
    const outcomes = effectsOf(moments).flatMap((effect) => (effect.type === 'reply' ? [effect.outcome] : []));
    expect(outcomes).toEqual(operationsOf(moments).map(() => 'ok'));
    expect(machineOf(moments, 's2a').items.size).toBeGreaterThan(20);
    for (const node of ['s2b', 's2c']) expect(machineOf(moments, node).items).toEqual(machineOf(moments, 's2a').items);
    expect(notesNamed(moments, 'suspects-node').map(({ node }) => node)).toEqual([crashed]);
    expect(notesNamed(moments, 'hears-node-again')).toEqual([{ node: crashed }]);
  });

  test.each(REPLICATIONS)('%s has a text for every note, and a view of every node and message', (replication) => {
    const scenario = storeScenario({ replication, shards: 1, rate: 20 }, '700ms crash leader:s1');
    const { strings, views, notes, observer } = pluginFor(plugin, scenario);
    const moments = playStore(scenario, 2_000);
    for (const { node, effects, world } of moments) {
      if (node !== null) expect(views.en.node(world.nodes[node]!, node).role).not.toBe('');
      for (const effect of effects) {
        if (effect.type === 'send') expect(views.en.message(effect.message).label).not.toBe('');
        if (effect.type !== 'note') continue;
        expect(notes[effect.note], effect.note).toBeDefined();
        expect(JSON.stringify(strings.en.notes[effect.note]!(effect.with, node!))).not.toMatch(/undefined|NaN/);
      }
    }
    const observed = observer.initial(scenario);
    const { world } = moments.at(-1)!;
    const { balancer, routers, shards, monitor } = views.en.system!(scenario, world, world);
    expect([balancer, ...routers, ...shards[0]!.copies, monitor].map(({ id }) => id)).toEqual(scenario.servers);
    const panels = views.en.panels(moments.at(-1)!, observed, moments);
    expect(panels.map(({ id }) => id)).toEqual(['traffic', 'wrong', 'shards', 'monitor']);
    expect(Object.keys(LOG_CHECKERS[replication].notes).filter((name) => name in STORE_NOTES)).toEqual([]);
  });
});

test('the scenario’s read returns its write', () => {
  const { scenario, until } = plugin.scenarios[0]!;
  expect(resultsOf(playStore(scenario, until)).map((item) => item?.value)).toEqual(['c1.1', 'c1.1', 'c3.1']);
});

test('a write that is sent again is applied once', () => {
  const plan = `400ms request c1 get /x
    500ms cut leader:s1>r1
    500ms request c1 post /x
    900ms heal`;
  const moments = playStore(storeScenario({ shards: 1, routers: 1 }, plan), 2_000);
  expect(notesNamed(moments, 'answers-batch').length).toBeGreaterThan(2);
  // The version follows the clock of the leader that first applied the write.
  expect(resultsOf(moments)).toHaveLength(2);
  expect(resultsOf(moments)[1]!.version).toBeLessThan(600 * 100);
});

test('a shard forgets the results of writes that can no longer be retried', () => {
  const moments = playStore(storeScenario({ shards: 1, rate: 200, startAfter: 400 }), 1_500);
  expect(machineOf(moments, 's1a').sessions['c1']!.receipts.size).toBeLessThan(15);
});

test('group commit puts several calls into one entry', () => {
  const sizes = (linger: number) =>
    notesNamed(playStore(storeScenario({ shards: 1, rate: 400, startAfter: 400, linger }), 700), 'proposes-batch');
  expect(new Set(sizes(0).map(({ count }) => count))).toEqual(new Set([1]));
  expect(sizes(10).length).toBeLessThan(sizes(0).length / 3);
});

test('paused:s1 names the node that leader:s1 named before it was paused', () => {
  const moments = playStore(storeScenario({ shards: 1 }, '500ms pause leader:s1\n1s resume paused:s1'), 1_000);
  const [paused, resumed] = moments.flatMap(({ choice }) =>
    choice?.type === 'pause' || choice?.type === 'resume' ? [choice.node] : [],
  );
  expect(paused).toMatch(/^s1[abc]$/);
  expect(resumed).toBe(paused);
});

test.each(REPLICATIONS)('with %s, a write waits for the disks unless replication is asynchronous', (replication) => {
  const latency = (diskLatency: number) =>
    measureStore(storeScenario({ replication, shards: 1, diskLatency }, '900ms request c1 post /x'), 1_100).latency!
      .max;
  const fsyncs = { raft: 1, 'multi-paxos': 1, zab: 1, 'primary-sync': 2, 'primary-async': 0 }[replication];
  expect(Math.round((latency(30) - latency(0)) / 30 + 0.1)).toBe(fsyncs);
});

test('a monitor that is cut off suspects nodes that are up', () => {
  const moments = playStore(storeScenario({ shards: 1 }, '0ms cut monitor-r2'), 1_000);
  expect(notesNamed(moments, 'suspects-node').map(({ node }) => node)).toEqual(['r2']);
});

test('requests survive the crash of a router', () => {
  const run = measureStore(storeScenario({ shards: 1, rate: 200 }, '1s crash r2'), 2_000);
  expect(run.ok + run.open).toBe(run.begun);
  expect(countBetween(run, 'ok', 1_000, 2_000)).toBeGreaterThan(150);
  expect(failuresOf(run)).toEqual({});
});

test.each(['pause r1', 'partition r1 | lb1'])('the balancer stops using a silent router: %s', (fault) => {
  const run = measureStore(storeScenario({ shards: 1, rate: 60, clientTimeout: 300 }, `500ms ${fault}`), 3_000);
  expect(countBetween(run, 'unknown', 500, 2_300)).toBeGreaterThan(0);
  expect(countBetween(run, 'unknown', 2_300, 3_000)).toBe(0);
});

describe('workloads', () => {
  const operations = (config: Scenario['config']) =>
    operationsOf(playStore(storeScenario({ rate: 4_000, ...config }, '0ms crash lb1'), 200));

  test.each([
    ['ycsb-a', 'put', 0.5],
    ['ycsb-b', 'put', 0.05],
    ['ycsb-c', 'get', 1],
    ['ycsb-d', 'put', 0.05],
    ['ycsb-f', 'update', 0.5],
  ])('%s has the share of %s that YCSB defines', (workload, op, share) => {
    const all = operations({ workload });
    expect(all.filter((one) => one.op === op).length / all.length).toBeCloseTo(share, 1);
  });

  test('D inserts new keys and mostly reads the latest', () => {
    const all = operations({ workload: 'ycsb-d' });
    const inserted = all.filter(({ op }) => op === 'put').map(({ key }) => key);
    expect(inserted).toEqual(inserted.map((_, index) => `k${1_001 + index}`));
    expect(all.slice(400).filter(({ key }) => inserted.includes(key)).length).toBeGreaterThan(all.length / 5);
  });

  test('F reads a key before it writes it', () => {
    const moments = playStore(storeScenario({ workload: 'ycsb-f' }, '500ms request c1 post /x'), 700);
    expect(notesNamed(moments, 'routes-call')).toHaveLength(2);
    expect(resultsOf(moments)).toMatchObject([{ value: 'c1.1' }]);
  });
});

describe('bad input', () => {
  const errorsOf = (settings: Scenario['config'], ...plan: string[]) =>
    JSON.stringify(assembleNew(plugin, { settings, plan }).loadErrors);

  test.each([
    [{ shards: 12, copies: 5, spareShards: 2 }, 'the limit is 72'],
    [{ replication: 'primary-sync', copies: 1 }, 'needs a replica'],
    [{ pingInterval: 1_000 }, 'between two pings'],
    [{ writes: 20 }, 'workload=custom'],
  ])('%j is refused', (settings, reason) => {
    expect(errorsOf(settings)).toContain(reason);
  });

  test('a plan can name the leader of a shard that exists', () => {
    const lines = ['1s crash leader:s3', '1s cut leader:s1-r1', '1s request leader:s1 slowdown 2'];
    expect(errorsOf({}, ...lines)).toBe('[]');
    expect(errorsOf({ shards: 1 }, '1s crash leader')).toBe('[]');
  });

  test('the plans of random tests are valid, so that a failing one can be saved and opened', async () => {
    const randomTest = await plugin.randomTests();
    for (let seed = 1; seed <= 30; seed++) {
      const { scenario } = randomTest(seed, []);
      expect(scenario.plan.flatMap(([, choice]) => planLineProblem(plugin, scenario, choice) ?? [])).toEqual([]);
    }
  });

  test.each([
    ['crash leader', 'write one of: leader:s1, leader:s2, leader:s3'],
    ['crash leader:s4', 'there is no shard s4; use one of: s1, s2, s3'],
    ['restart crashed:s9', 'there is no shard s9'],
    ['crash n1', 'there is no node n1; use one of: lb1, r1'],
    ['request r1 slowdown 2', 'not a command for r1; write: request leader:s1 slowdown 2'],
    ['request c1 backup', 'directly to a server: request monitor backup'],
    ['request monitor restore at 3s', "'restore' or 'restore to 12.5s'"],
    ['request monitor delete-keys', "'delete-keys k1*'"],
    ['request monitor repair', "'add-shards 3', 'rebalance'"],
  ])('%s is refused', (line, reason) => {
    expect(errorsOf({}, `1s ${line}`)).toContain(reason);
  });
});

test('a Multi-Paxos leader whose queue is full answers the calls that it drops', () => {
  const plan =
    '500ms slow s1a>s1b,s1a>s1c,s1b>s1a,s1b>s1c,s1c>s1a,s1c>s1b 60ms\n500ms request c1 burst 900/s for 100ms';
  const moments = playStore(
    storeScenario({ replication: 'multi-paxos', window: 0, shards: 1, linger: 0, serviceTime: 0 }, plan),
    700,
  );
  const { proposed } = ['s1a', 's1b', 's1c']
    .map((node) => replicaIn(moments.at(-1)!.world.nodes[node]!.state)!)
    .find(({ tenure }) => tenure !== null)!;
  const count = (note: string) => notesNamed(moments, note).length;
  expect(count('too-busy')).toBeGreaterThan(0);
  expect(proposed).toHaveLength(count('proposes-batch') - count('answers-batch') - count('too-busy'));
});

test('a ZAB shard serves over a thousand calls that arrive during one fsync', () => {
  const settings = { replication: 'zab', shards: 1, linger: 0, serviceTime: 0, diskLatency: 400, routerTimeout: 3_000 };
  const scenario = storeScenario(settings, '700ms request c1 burst 4000/s for 300ms');
  const run = measureStore(scenario, 2_800);
  // The responses come all at once, so some exceed the lab's limit on the messages for one node.
  expect(countBetween(run, 'ok', 0, 2_800)).toBeGreaterThan(1_000);
  expect(() => measureStore({ ...scenario, uncorrected: ['bounded-proposals'] }, 1_600)).toThrow('effects');
});

test('a single ZAB copy answers all calls that one fsync covers without waiting for a tick', () => {
  const settings = { replication: 'zab', shards: 1, copies: 1, linger: 0, serviceTime: 0, diskLatency: 100 };
  const scenario = storeScenario({ ...settings, arrivals: 'even' }, '700ms request c1 burst 2000/s for 60ms');
  expect(repliesIn(playStore(scenario, 930)).filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(110);
});
