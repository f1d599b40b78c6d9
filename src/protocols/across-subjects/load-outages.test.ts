/** Compares the outages of the store and the balancer, in both directions, with the requests that really succeeded. */
import { expect, test } from 'vitest';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import { MOST_OUTAGES, type Outage } from '#model/load/outage.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import balancer from '#protocols/balancer/index.ts';
import { readCourse, type Probes } from '#protocols/shared/load/story/course.ts';
import store from '#protocols/store/index.ts';
import { REPLICATIONS } from '#protocols/store/node/settings.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { balancerScenario } from '#testing/subjects/balancer-run.ts';
import { measuredRun } from '#testing/runs/measured-run.ts';
import { sample } from '#testing/vitest/sample.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const UNTIL_MS = 4_000;
/** A request to a working part succeeds within this time, even if its router tries other copies first. */
const PROMPT_MS = 250;
/** The time from a client to a commit. */
const TRANSIT_MS = 40;

interface Request {
  readonly begun: Millis;
  readonly isRead: boolean;
  shard: unknown;
  succeeded: Millis;
}

function requestsIn(moments: readonly Moment[]): readonly Request[] {
  const requests = new Map<unknown, Request>();
  for (const { effects, world } of moments)
    for (const effect of effects) {
      if (effect.type !== 'note' && effect.type !== 'send') continue;
      const { id, type, payload, shard, outcome } = (effect.type === 'note' ? effect.with : effect.message) as {
        readonly [field: string]: unknown;
        readonly payload?: { readonly op: string } | null;
      };
      if (type === 'Request' && !requests.has(id))
        requests.set(id, { begun: world.now, isRead: payload?.op === 'get', shard: null, succeeded: Infinity });
      if (effect.type !== 'note') continue;
      if (effect.note === 'routes-call') requests.get(id)!.shard = shard;
      if (effect.note === 'load-ends' && outcome === 'ok') requests.get(id)!.succeeded = world.now;
    }
  return [...requests.values()];
}

/** The start times of the requests that succeeded within an outage, and of those that were held up outside all of them. */
function contradictions(outages: readonly Outage[], requests: readonly Request[]) {
  const concerning = ({ shard, isRead }: Request) =>
    outages.filter(({ part, name, isWritesOnly }) => part !== 'shard' || (name === shard && !(isRead && isWritesOnly)));
  const served = requests.filter((one) =>
    concerning(one).some(({ from, to }) => one.begun > from && one.succeeded < to),
  );
  const unexplained = requests.filter(
    (one) =>
      Math.min(one.succeeded, UNTIL_MS) - one.begun > PROMPT_MS &&
      !concerning(one).some(({ from, to }) => one.begun > from - TRANSIT_MS && one.begun <= to),
  );
  return { served: served.map(({ begun }) => begun), unexplained: unexplained.map(({ begun }) => begun) };
}

function check(plugin: ProtocolPlugin, scenario: Scenario) {
  const moments = [...play(plugin.protocol, scenario, clockSchedulerUntil(scenario, UNTIL_MS), 200_000)];
  const { outages } = readCourse(plugin.measurable as Probes, { scenario, moments, action: [] });
  const requests = requestsIn(moments);
  const names = outages.map(({ name, part, cause }) => `${name ?? part} ${cause}`).join(', ');
  expect(moments.flatMap(({ refused }) => refused ?? [])).toEqual([]);
  expect(requests.length).toBeGreaterThan(100);
  expect(contradictions(outages, requests), JSON.stringify(outages)).toEqual({ served: [], unexplained: [] });
  return { outages, requests, names };
}

const LOAD = { loop: 'open', rate: 40, arrivals: 'even', serviceTime: 1 };
const STORE = {
  ...LOAD,
  startAfter: 600,
  shards: 2,
  routers: 2,
  keyDistribution: 'uniform',
  routerTimeout: 50,
  routerRetryBudget: 0,
};
const storeWith = (config: Scenario['config'], plan: string) =>
  storeScenario({ ...STORE, ...config }, plan.replaceAll('; ', '\n'));

/** The outages with a consensus log, and those with a synchronous and an asynchronous primary if they differ. */
const SHARD_FAULTS: readonly (readonly [plan: string, usual: string, sync?: string, async?: string])[] = [
  ['1s crash leader:s1; 2500ms restart crashed:s1', 's1 leader-crashed'],
  ['1s pause leader:s1; 3s resume paused:s1', 's1 leader-paused'],
  ['1s pause leader:s1; 1030ms resume paused:s1', 's1 leader-paused'],
  ['1s crash follower:s1', ''],
  ['1s crash s1b,s1c; 2500ms restart s1b', 's1 no-majority', 's1 no-replica', ''],
  ['1s crash s2a,s2b,s2c; 2500ms restart s2a,s2b,s2c', 's2 crashed'],
  ['1s partition s1a | s1b | s1c; 2500ms heal', 's1 split', 's1 split', ''],
  ['1s partition s1a,s1b,s1c | r1,r2; 2s heal', 's1 unreachable'],
];

const SHARD_CASES = REPLICATIONS.flatMap((replication) =>
  SHARD_FAULTS.map(([plan, usual, sync = usual, async = usual]): [string, string, string] => [
    replication,
    plan,
    replication === 'primary-sync' ? sync : replication === 'primary-async' ? async : usual,
  ]),
);

test.each(
  sample('outages of shards', SHARD_CASES, {
    oneIn: 10,
    name: (one) => one.join(),
    groups: ([replication, plan]) => [replication, plan],
  }),
)('a store with %s and the plan “%s” has the outages “%s”', { tags: 'slow' }, (replication, plan, expected) => {
  expect(check(store, storeWith({ replication }, plan)).names).toBe(expected);
});

test.each(sample('isolated leaders', REPLICATIONS, { oneIn: 3 }))(
  'with %s, an isolated leader stops its shard',
  { tags: 'slow' },
  (replication) => {
    const { nodes } = measuredRun(store, storeWith({ replication }, ''), { until: 1_000, warmUp: 900 });
    const [leader, ...others] = ['s1a', 's1b', 's1c'].sort((a, b) => nodes[b]!['leader']! - nodes[a]!['leader']!);
    const plan = `1s partition ${leader} | ${others.join()},r1,r2,monitor; 3s heal`;
    expect(check(store, storeWith({ replication }, plan)).outages[0]).toMatchObject({
      name: 's1',
      from: 1_000,
      cause: 'leader-cut-off',
    });
  },
);

test.each<[Scenario['config'], string, string]>([
  [{}, '1s crash lb1; 2s restart lb1', 'lb1 crashed'],
  [{}, '1s cut c1-lb1; 2s heal', 'lb1 unreachable'],
  [{}, '1s crash r1,r2; 2500ms restart r1', 'routers crashed'],
  [{}, '1s pause r1,r2', 'routers paused'],
  [{}, '1s crash r1', ''],
  [{ spareShards: 1 }, '1s crash s3a,s3b', ''],
  [{ spareShards: 1 }, '700ms request monitor add-shards 1; 2s crash s3a,s3b', 's3 no-majority'],
  [{ readFrom: 'any' }, '1s crash s1a,s1b', 's1 no-majority'],
  [{ replication: 'primary-sync' }, '1s crash monitor,s1a', 's1 no-monitor'],
])('a store with %j and the plan “%s” has the outages “%s”', { tags: 'slow' }, (config, plan, expected) => {
  expect(check(store, storeWith(config, plan)).names).toBe(expected);
});

sweep<[Scenario['config'], string, string]>([
  [{}, '1s crash lb1', 'lb1 crashed'],
  [{}, '1s pause lb1; 1010ms resume lb1', 'lb1 paused'],
  [{}, '1s crash s1,s2,s3; 2s restart s1,s2,s3', 'servers crashed'],
  [{}, '1s partition lb1 | s1,s2,s3; 2s heal', 'servers unreachable'],
  [{ tries: 3 }, '1s crash s1', ''],
  [{ servers: 1 }, '1s request s1 fail 100%; 2s request s1 fail off', 's1 failing'],
  [{ servers: 1 }, '1s request lb1 drain s1; 2s request lb1 enable s1', 's1 out-of-pool'],
  [
    { servers: 2, maxFails: 1, failTimeout: 1_000, tries: 2 },
    '1s crash s1,s2; 1200ms restart s1,s2',
    'servers out-of-pool',
  ],
  [{ layers: 2, balancers: 2 }, '1s crash lb1,lb2', 'balancers crashed'],
  [{ layers: 2, balancers: 2 }, '1s pause edge; 2s resume edge', 'edge paused'],
])('a balancer with %j and the plan “%s” has the outages “%s”', (config, plan, expected) => {
  expect(check(balancer, balancerScenario({ ...LOAD, ...config }, plan.replaceAll('; ', '\n'))).names).toBe(expected);
});

test('an outage that is missing, too long, too short or of the wrong shard is caught', { tags: 'slow' }, () => {
  const scenario = storeWith({}, '1s crash s1a,s1b; 2s restart s1a');
  const { outages, requests } = check(store, scenario);
  const real = outages[0]!;
  const planted = (change: Partial<Outage>) => contradictions([{ ...real, ...change }], requests);
  expect(measuredRun(store, scenario, { until: UNTIL_MS }).outages).toEqual([real]);
  expect(contradictions([], requests).unexplained).not.toEqual([]);
  for (const change of [{ from: real.from - 200 }, { to: real.to + 200 }, { name: 's2' }])
    expect(planted(change).served).not.toEqual([]);
  for (const change of [{ from: real.from + 200 }, { to: real.to - 400 }, { isWritesOnly: true }])
    expect(planted(change).unexplained).not.toEqual([]);
});

test('a run with too many outages keeps the longest', () => {
  const lines = Array.from(
    { length: MOST_OUTAGES + 5 },
    (_, at) => `${10 * at}ms pause lb1\n${10 * at + 5}ms resume lb1`,
  );
  const scenario = balancerScenario({ rate: 5 }, [...lines, '1500ms pause lb1', '1600ms resume lb1'].join('\n'));
  const { outages } = measuredRun(balancer, scenario, { until: 2_000 });
  expect(outages).toHaveLength(MOST_OUTAGES);
  expect(outages[0]).toMatchObject({ from: 1_500, to: 1_600, isOngoing: false });
});
