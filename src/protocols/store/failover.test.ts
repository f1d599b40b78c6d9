/** Each case runs with the corrected code, and again without the correction to show that it reaches the bug. */
import { describe, expect, test } from 'vitest';
import type { ScenarioParts } from '#app/share/scenario.ts';
import type { Scenario } from '#model/trace.ts';
import { correctionPair } from '#testing/runs/correction-pair.ts';
import { playPlan } from '#testing/runs/played-plan.ts';
import { failuresOf, measureStore } from '#testing/subjects/store-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import plugin from './index.ts';
import type { RouterState } from './node/router-state.ts';
import { routerCode } from './node/router.ts';
import type { Item } from './node/wire.ts';
import { storeScenario } from './scenarios/scenarios.ts';

/** The values that the successful requests returned. A write stores and returns its own id. */
function values(settings: ScenarioParts['settings'], plan: string, ...uncorrected: string[]) {
  const { results } = playPlan(plugin, plan, { settings: { shards: 1, ...settings }, uncorrected });
  return results.map((item) => (item as Item | null)?.value ?? null);
}

test('a late successor of a transfer loses no write', { tags: 'slow' }, () => {
  const settings = { replication: 'primary-sync' };
  const plan = `1s request s1a transfer s1b; 1040ms pause s1b; 3s request c1 post /x; 4s cut s1b-monitor; 4s resume s1b;
    5s crash s1c; 6s heal; 8s request c1 get /x`;
  expect(values(settings, plan)).toEqual(['c1.1', 'c1.1']);
  expect(values(settings, plan, 'switchover-epoch-from-monitor', 'monitor-ends-shared-epoch')).not.toEqual([
    'c1.1',
    'c1.1',
  ]);
});

sweep(['primary-sync', 'primary-async'])('with %s, a failover completes with the shortest timeout', (replication) => {
  const settings = { replication, failureTimeout: 100, pingInterval: 90, routers: 1 };
  const plan = '200ms crash s1a; 700ms request c1 post /x';
  expect(values(settings, plan)).toEqual(['c1.1']);
  expect(values(settings, plan, 'failover-outlasts-timeout')).toEqual([]);
});

sweep([
  ['cache', { cache: true }],
  ['s1a', { replication: 'primary-sync' }],
] as const)('a router leaves the crashed %s although its users give up first', (node, more) => {
  const settings = { routers: 1, clientTimeout: 200, ...more };
  const reads = [3, 4, 5].map((second) => `${second}s request c1 get /x`).join('; ');
  const plan = `1s request c1 post /x; 1500ms crash ${node}; ${reads}`;
  expect(values(settings, plan).slice(0, 2)).toEqual(['c1.1', 'c1.1']);
  expect(values(settings, plan, 'timeout-outlasts-request')).toEqual(['c1.1']);
});

describe('a router', { tags: 'slow' }, () => {
  const readsAt = (...seconds: number[]): string => seconds.map((second) => `${second}s request c1 get /x`).join('; ');

  test('follows a redirect that arrives after its user has given up', () => {
    const settings = { routers: 1, replication: 'primary-sync', clientTimeout: 180 };
    const plan = `1s request c1 post /x; 1500ms request s1a transfer s1b; 2s slow s1a>r1 250ms; ${readsAt(3, 4)}`;
    expect(values(settings, plan)).toEqual(['c1.1', 'c1.1']);
    expect(values(settings, plan, 'timeout-outlasts-request')).toEqual(['c1.1']);
  });

  test.each([
    [200, 0],
    [2_000, 1],
  ])('whose user waits %i ms reports a load of %i after a second', (clientTimeout, load) => {
    const settings = { shards: 1, routers: 1, clientTimeout, routerTimeout: 3_000 };
    const { world } = playPlan(plugin, `0s crash s1a; ${readsAt(0)}`, { settings });
    const state = world.nodes['r1']!.state as RouterState;
    const query = { type: 'message', from: 'lb1', message: { type: 'LoadQuery' }, clock: world.now } as const;
    expect(state.jobs.size).toBe(1);
    expect(routerCode.step(state, query)[1]).toMatchObject([{ message: { load } }]);
  });

  test('leaves a deposed leader whose queue stays full', () => {
    const queue = { workers: 1, queueLimit: 1, serviceTime: 50, serviceDistribution: 'constant' };
    const settings = { routers: 1, replication: 'multi-paxos', clientTimeout: 500, ...queue };
    const plan = `0s fire s1a election; 1s request c1 post /x; 1500ms request s1a slowdown 1000; ${readsAt(2, 2, 3)};
      4s cut s1a-s1b,s1a-s1c; ${readsAt(6, 7)}`;
    expect(values(settings, plan)).toEqual(['c1.1', 'c1.1']);
    expect(values(settings, plan, 'router-leaves-refusing-leader')).toEqual(['c1.1']);
  });
});

describe('an asynchronous failover', { tags: 'slow' }, () => {
  const CORRECTION = 'failover-keeps-monitor-commands';
  const ASYNC = { replication: 'primary-async', copies: 2, routers: 1 };
  const ADD = '2s request monitor add-shards 1';

  test.each([
    [2, `1s crash s2b; ${ADD}; 3s crash s2a; 3s restart s2b; 5s restart s2a`],
    [3, `1s crash s2b,s2c; ${ADD}; 3s crash s2a; 3s restart s2b,s2c; 5s restart s2a`],
    [3, `1s crash s2c; ${ADD}; 3s crash s2a,s2b,monitor; 3s restart s2c,monitor; 5s restart s2b`],
    [
      2,
      `1s crash s2b; ${ADD}; 2070ms hold s2a>monitor; 2300ms cut s2a-s2b; 2300ms hold monitor>s2a,s2b>r1; 2300ms restart s2b; 2690ms release s2a>monitor; 5s heal`,
    ],
  ])('with %d copies, keeps a moved key after %s', (copies, faults) => {
    const plan = `100ms request c1 post /a; ${faults}; 7s request c1 get /a`;
    expect(values({ ...ASYNC, copies }, plan)).toEqual(['c1.1', 'c1.1']);
    expect(values({ ...ASYNC, copies }, plan, CORRECTION)).toEqual(['c1.1']);
  });

  test('violates RequestsSucceed if it leaves keys without an owner', () => {
    const plan = `1s crash s2b; ${ADD}; 3s crash s2a; 3s restart s2b; 5s restart s2a; 7s request c1 post /a; 12s heal`;
    const settings = { ...ASYNC, shards: 1, spareShards: 1 };
    const { fixed, old } = correctionPair(plugin, CORRECTION, plan, { settings });
    expect([fixed.violated, old.violated]).toEqual([[], ['RequestsSucceed']]);
  });

  test.each(['delete-keys *', 'restore to 50ms'])('does not undo %s', (command) => {
    const settings = { ...ASYNC, backup: 'continuous' };
    const plan = `100ms request c1 post /a; 1s crash s1b; 2s request monitor ${command}; 3s crash s1a; 3s restart s1b;
      5s restart s1a; 7s request c1 get /a`;
    expect(values(settings, plan)).toEqual(['c1.1', null]);
    expect(values(settings, plan, CORRECTION)).toEqual(['c1.1', 'c1.1']);
  });

  test.each(['1200ms crash s1a', '1200ms crash s1a; 1300ms restart s1a'])('leaves no gap in a backup: %s', (faults) => {
    // The backup copies s1, which has /d, at once. It copies s2, which has /a, after both writes.
    const plan = `900ms cut monitor>s2a,monitor>s2b; 1s request monitor backup; ${faults}; 2500ms request c1 post /d;
      3500ms request c1 post /a; 4s heal; 5s request monitor restore; 6s request c1 get /d; 6500ms request c1 get /a`;
    const settings = { ...ASYNC, shards: 2 };
    expect(values(settings, plan).slice(2)).toEqual(['c1.1', 'c1.2']);
    expect(values(settings, plan, 'backup-restarts-after-failover').slice(2)).toEqual([null, 'c1.2']);
  });

  test('needs only one copy that has the move', () => {
    const plan = `100ms request c1 post /a; ${ADD}; 3s crash s2a,s2b; 5s request c1 get /a`;
    expect(values({ ...ASYNC, copies: 3 }, plan)).toEqual(['c1.1', 'c1.1']);
  });
});

describe('a long backlog does not crash a node', { tags: 'slow' }, () => {
  const PATIENT = { shards: 1, routers: 1, serviceTime: 0, clientTimeout: 5_000, routerTimeout: 5_000, rate: 700 };
  const SYNC = { ...PATIENT, replication: 'primary-sync' };

  test.each<[string, string, Scenario['config']]>([
    ['waits-end-in-batches', '100ms crash s1b,s1c; 2s restart s1b', { ...SYNC, linger: 0, rate: 300 }],
    [
      'waits-end-in-batches',
      '100ms crash s1b,s1c; 1200ms cut s1a>monitor,s1a-s1b,s1a-s1c; 1200ms restart s1b,s1c',
      { ...SYNC, linger: 0 },
    ],
    [
      'bounded-replies',
      '100ms pause s1b; 100ms request s1a transfer s1b',
      { ...SYNC, rate: 300, cache: true, workload: 'custom', writes: 100 },
    ],
    [
      'bounded-replies',
      '390ms request leader:s1 disk 1900ms; 2s request leader:s1 disk off',
      { ...PATIENT, copies: 1, routers: 6, window: 200, linger: 9 },
    ],
    [
      'bounded-replies',
      '100ms pause s1b; 100ms request s1a transfer s1b',
      { ...SYNC, rate: 150, keys: 2, deduplication: true, chunksPerFile: 8 },
    ],
  ])('with %s, after %s', (correction, plan, settings) => {
    const scenario = storeScenario(settings, plan.replaceAll('; ', '\n'));
    const run = measureStore(scenario, 2_600);
    expect(failuresOf(run)).toEqual({});
    expect(run.ok).toBeGreaterThan(0.9 * run.begun);
    expect(() => measureStore({ ...scenario, uncorrected: [correction] }, 2_600)).toThrow('effects');
  });

  test('with over a thousand lost updates in one batch', () => {
    const scenario = storeScenario({ ...SYNC, workload: 'ycsb-f', keys: 2, linger: 1_000, rate: 3_000 }, '');
    expect(Object.keys(failuresOf(measureStore(scenario, 2_600)))).toEqual(['NoLostUpdates']);
    expect(() => measureStore({ ...scenario, uncorrected: ['bounded-replies'] }, 2_600)).toThrow('effects');
  });
});

/** What the last request returned and which properties were violated, with and without the correction. */
function lastValues(correction: string, settings: ScenarioParts['settings'], plan: string) {
  const { fixed, old } = correctionPair(plugin, correction, plan, { settings: { shards: 1, routers: 1, ...settings } });
  return [fixed, old].map(({ results, violated }) => [(results.at(-1) as Item | null)?.value ?? null, ...violated]);
}

describe('a monitor that restarts', { tags: 'slow' }, () => {
  test.each(['restore', 'restore to 900ms', 'delete-keys *'])('does not repeat "%s"', (command) => {
    const plan = `600ms request monitor backup; 1200ms request monitor ${command}; 1201ms crash monitor;
      1500ms request c1 post /a; 2s restart monitor; 3s request c1 get /a`;
    expect(lastValues('one-number-per-command', { backup: 'continuous' }, plan)).toEqual([
      ['c1.1'],
      [null, 'AcknowledgedWritesSurvive', 'NoStaleReads'],
    ]);
  });

  test.each(['empty', 'from backup'])('%s carries out new commands', (disk) => {
    const plan = `600ms request monitor delete-keys b; 601ms backup monitor; 1s request monitor backup; 1500ms request c1 post /a;
      2s crash monitor; 2s restart monitor ${disk}; 2s request monitor delete-keys a; 3s request c1 get /a`;
    expect(values({}, plan)).toEqual(['c1.1', null]);
    expect(values({}, plan, 'one-number-per-command')).toEqual(['c1.1', 'c1.1']);
  });

  test.each(['empty', 'from backup'])('%s refuses a restore that needs the lost part of its archive', (disk) => {
    const plan = `500ms backup monitor; 600ms request c1 post /a; 3s crash monitor; 3s restart monitor ${disk};
      3500ms request monitor restore to 2s; 4s request c1 get /a`;
    expect(values({ backup: 'continuous' }, plan)).toEqual(['c1.1', 'c1.1']);
    expect(values({ backup: 'continuous' }, plan, 'archive-follows-failover')).toEqual(['c1.1', null]);
  });

  test('without its archive can restore to a later time', () => {
    const plan = `600ms request c1 post /a; 3s crash monitor; 3s restart monitor empty; 5s request monitor delete-keys a;
      5500ms request monitor restore to 4900ms; 6s request c1 get /a`;
    expect(values({ backup: 'continuous' }, plan)).toEqual(['c1.1', 'c1.1']);
  });
});

describe('a write that was archived and then lost', { tags: 'slow' }, () => {
  const settings = { replication: 'primary-async', backup: 'continuous' };
  const restoreTo = (time: string): string => `7s request monitor restore to ${time}; 8s request c1 get /a`;

  test.each([
    ['a failover', '1800ms request c1 post /a; 2200ms crash s1a', null],
    ['a restart', '1800ms request c1 post /a; 2200ms crash s1a; 2300ms restart s1a', null],
    [
      'a backup',
      '100ms request c1 post /a; 1s cut s1a-s1b,s1a-s1c; 1500ms request c1 post /a; 1800ms request monitor backup; 2500ms crash s1a',
      'c1.1',
    ],
    ['a move', '1800ms request c1 post /a; 2200ms crash s1a; 2300ms request monitor add-shards 1', null],
  ])('stays lost in a restore to a time after %s', (_, faults, value) => {
    const [fixed, old] = lastValues(
      'archive-follows-failover',
      { ...settings, spareShards: 1 },
      `${faults}; ${restoreTo('6s')}`,
    );
    expect(fixed).toEqual([value]);
    expect(old).toEqual([value === null ? 'c1.1' : 'c1.2', 'RestoredStateExisted']);
  });

  test('returns in a restore to a time before the failover', () => {
    const plan = `1800ms request c1 post /a; 2200ms crash s1a; ${restoreTo('2100ms')}`;
    expect(lastValues('archive-follows-failover', settings, plan)).toEqual([['c1.1'], ['c1.1']]);
  });
});

sweep(['1s pause s1b; 1500ms crash s1b', '1s pause s1b', '1s cut s1a-s1b'])(
  'an asynchronous primary stops waiting for its replica after "%s"',
  (faults) => {
    const settings = { replication: 'primary-async', copies: 2 };
    const plan = `${faults}; 1200ms request monitor delete-keys b; 3s request c1 post /a`;
    expect(values(settings, plan)).toEqual(['c1.1']);
    expect(values(settings, plan, 'wait-ends-without-replicas')).toEqual([]);
  },
);

test.for([
  ['primary-sync', ''],
  ['multi-paxos', '1ms fire s1a election;'],
] as const)(
  'with %s, a router leaves a minority that redirects to its old leader',
  { tags: 'slow' },
  ([replication, start]) => {
    const settings = { replication, copies: 5, routers: 1 };
    const plan =
      `${start} 1s partition s1a,s1b | s1c,s1d,s1e,monitor; 2s request c1 post /a; 6s request c1 get /a`.trim();
    expect(values(settings, plan)).toEqual(['c1.1', 'c1.1']);
    expect(values(settings, plan, 'router-tries-every-copy')).toEqual([]);
  },
);
