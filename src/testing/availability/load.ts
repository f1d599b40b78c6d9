/** Under a steady load, every request succeeds during the fault, or soon after an overload has ended. */
import type { ScenarioParts } from '#app/share/scenario.ts';
import type { Millis } from '#model/protocol.ts';
import type { Experiment } from './experiment.ts';
import type { Fault } from './faults.ts';
import type { Trial } from './trial.ts';

type Settings = NonNullable<ScenarioParts['settings']>;

/** Keeps the load up for `duration`, and checks every request that began at `since` or later. */
function expectServed(trial: Trial, since: Millis, duration: Millis, within: Millis): void {
  trial.wait(duration).act('request c1 load off');
  trial.expectEventually('all requests to end', within, () => trial.load.ended.length === trial.load.begun);
  const requests = trial.load.ended.filter(({ at, latency }) => at - latency >= since);
  const missed = requests.filter(({ outcome, latency }) => outcome !== 'ok' || latency > within);
  if (requests.length === 0 || missed.length > 0)
    trial.fail(`${missed.length} of ${requests.length} requests did not succeed within ${within} ms`);
}

function underLoad(
  common: Settings,
  variants: readonly Settings[],
): Pick<Experiment, 'clusters' | 'prepare' | 'window'> {
  return {
    clusters: variants.map((variant) => ({ clients: 1, settings: { arrivals: 'even', ...common, ...variant } })),
    prepare: (trial) => trial.act('wait 800ms', 'request c1 load 18/s', 'wait 500ms'),
    window: 200,
  };
}

function overloads(servers: string): readonly Fault[] {
  return [
    ['request c1 burst 80/s for 1s', 'wait 1s'],
    [`request ${servers} slowdown 10`, 'wait 1500ms', `request ${servers} slowdown off`],
  ].map((steps) => ({ steps, touches: ['load'] }));
}

const expectRecovery = (trial: Trial, after: Millis): void =>
  expectServed(trial, trial.now + after, after + 1_000, 800);

const BACKENDS = ['s1', 's2', 's3'];

export const balancer: readonly Experiment[] = [
  {
    ...underLoad({ serviceTime: 100, workers: 4, writes: 50 }, [
      {},
      { product: 'nginx', algorithm: 'consistent-hash', keepAlive: 'on' },
      { product: 'haproxy', algorithm: 'source-hash', check: true },
      { product: 'haproxy', sticky: 'cookie', users: 5 },
      { mode: 'tcp' },
    ]),
    combinations: 3,
    faults: {
      'a server that is drained before it stops: no request fails, once its sticky sessions have ended or moved': ({
        scenario,
      }) =>
        BACKENDS.map((server) => ({
          steps: [
            `request lb1 ${scenario.config['sticky'] === 'none' ? 'drain' : 'disable'} ${server}`,
            'wait 500ms',
            `crash ${server}`,
          ],
          touches: [server],
          lost: [server],
        })),
    },
    tolerates: (lost) => lost.length < BACKENDS.length,
    check: (trial) => expectServed(trial, 0, 1_500, 500),
  },
  {
    ...underLoad(
      { serviceTime: 70 },
      ['least-connections', 'two-choices', 'peak-ewma'].map((algorithm) => ({ algorithm })),
    ),
    faults: {
      'a slow server, if the algorithm looks at open requests or latency': () =>
        BACKENDS.map((server) => ({ steps: [`request ${server} slowdown 5`], touches: ['capacity'] })),
    },
    check: (trial) => expectServed(trial, 0, 8_000, 2_500),
  },
  {
    ...underLoad({ serviceTime: 100, clientTimeout: 800, clientRetries: 2 }, [
      { queueLimit: 3 },
      { clientRetryBudget: 10 },
    ]),
    faults: {
      'a short overload, if servers limit their queues or retries have a budget': () => overloads(BACKENDS.join()),
    },
    check: (trial) => expectRecovery(trial, 8_000),
  },
];

const LOGS: readonly Settings[] = ['raft', 'multi-paxos', 'zab', 'primary-sync'].map((replication) => ({
  replication,
}));
const SHARDINGS = ['hash', 'consistent-hash', 'range', 'directory'];

export const store: readonly Experiment[] = [
  {
    ...underLoad(
      { shards: 2, spareShards: 1, routers: 2, keys: 20, keyDistribution: 'uniform' },
      LOGS.map((log, index) => ({ ...log, sharding: SHARDINGS[index]! })),
    ),
    combinations: 4,
    faults: {
      'the crash of a shard’s leader, with consensus or synchronous replication: its requests wait, and no write is lost':
        () => ['s1', 's2'].map((shard) => ({ steps: [`crash leader:${shard}`], touches: [shard] })),
      'new shards under load: keys move while the others are served': () => [
        { steps: ['request monitor add-shards 1'], touches: ['s3'] },
        { steps: ['request monitor add-shards 1', 'wait 100ms', 'crash leader:s3'], touches: ['s3'] },
      ],
    },
    check(trial) {
      expectServed(trial, 0, 2_000, 4_000);
      trial.expectHeld('AcknowledgedWritesSurvive', 'NoStaleReads');
    },
  },
  {
    ...underLoad(
      {
        shards: 1,
        routers: 2,
        serviceTime: 40,
        serviceDistribution: 'constant',
        queueLimit: 4,
        clientTimeout: 600,
        clientRetries: 2,
      },
      LOGS,
    ),
    faults: { 'a short overload, if the storage nodes limit their queues': () => overloads('leader:s1') },
    check: (trial) => expectRecovery(trial, 2_000),
  },
];
