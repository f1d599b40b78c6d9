/** Replicated databases without consensus keep accepting writes, and their copies catch up. */
import type { ScenarioParts } from '#app/share/scenario.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Experiment } from './experiment.ts';
import {
  BAD_NETWORKS,
  crashes,
  crashPoints,
  cutBetween,
  DELAY,
  except,
  LOSS,
  messageFaults,
  partitions,
  pauses,
  restarts,
  singly,
  subsets,
  subsetsUpTo,
  type Fault,
} from './faults.ts';
import type { Trial } from './trial.ts';

type Nodes = readonly NodeId[];

/** A copy of the run in which c2 can send only to this server, so that a retry elsewhere cannot hide a failure. */
function onlyThrough(trial: Trial, server: NodeId): Trial {
  const links = except(trial.scenario.servers, [server]).map((other) => `c2>${other}`);
  return trial.fork().act(`cut ${links.join()}`);
}

/** Reads the key at each server until the result contains all the values. */
function expectEverywhere(trial: Trial, servers: Nodes, key: string, values: readonly string[], within: Millis): void {
  const deadline = trial.now + within;
  for (const server of servers) {
    trial.act(cutBetween(['c3'], trial.scenario.servers), `mend c3-${server}`);
    for (; ; trial.wait(200)) {
      const words = trial.expectSuccess(`c3>${server} get ${key}`, { within, repeat: true }).split(/\W+/);
      if (values.every((value) => words.includes(value))) break;
      if (trial.now > deadline) trial.fail(`${server} did not get ${key} = ${values.join()} within ${within} ms`);
    }
  }
}

function repair(trial: Trial): void {
  trial.act('heal');
  for (const [node, { status }] of Object.entries(trial.world.nodes))
    if (status !== 'up') trial.act(`${status === 'down' ? 'restart' : 'resume'} ${node}`);
}

/** Partitions after which both sides must still serve requests. */
function splits(sides: readonly Nodes[], servers: Nodes): readonly Fault[] {
  return sides.map((side) => ({ steps: [cutBetween(side, servers)], touches: servers }));
}

const WRITE: Pick<Experiment, 'prepare' | 'window'> = {
  prepare(trial) {
    trial.wait(200).expectSuccess('c2 put old 1', { within: 500 });
    trial.act('request c1 put pending 1');
  },
  window: 60,
};

const PRIMARY_LOSS = 'the loss of the primary, if writes wait for a replica and the failover picks one that has them';

function expectWrites(trial: Trial, members: Nodes, within: Millis): void {
  trial.expectSuccess('c2 put x 2', { within });
  expectEverywhere(trial, members, 'x', ['2'], 5_000);
  expectEverywhere(trial, members, 'old', ['1'], 2_000);
  trial.expectHeld('AcknowledgedWritesSurvive');
}

const threeServers = (preset: string, settings: ScenarioParts['settings'] = {}): ScenarioParts => ({
  servers: 3,
  settings: { preset, ...settings },
});

export const primaryBackup: readonly Experiment[] = [
  {
    ...WRITE,
    clusters: [
      ...['postgres-async', 'mysql-semisync', 'mariadb-semisync', 'mongodb-w1', 'mongodb-majority', 'redis'].map(
        (preset) => threeServers(preset),
      ),
      threeServers('postgres-sync', { synchronous_standby_names: 'ANY 1 (*)' }),
      threeServers('postgres-sync', { wal_sender_timeout: '2s' }),
      threeServers('redis', { logLimit: 1 }),
    ],
    faults: {
      'replicas that crash or fall behind: they catch up from the log or from a full copy': (_, servers) => {
        const replicas = servers.slice(1);
        return [
          ...crashes(singly(replicas)),
          ...pauses(replicas),
          ...partitions(singly(replicas), servers),
          ...restarts(subsetsUpTo(replicas, 2), 'power failure'),
        ];
      },
      'messages that are delayed or lost': (trial) => [LOSS, DELAY, ...messageFaults(trial, 60)],
    },
    tolerates: (lost) => lost.length < 2,
    check(trial, { healthy, lost }) {
      expectWrites(trial, healthy, 4_000);
      repair(trial);
      expectEverywhere(trial, lost, 'x', ['2'], 5_000);
    },
  },
  {
    ...WRITE,
    clusters: ['postgres-sync', 'mysql-semisync', 'mariadb-semisync'].map((preset) => threeServers(preset)),
    faults: {
      [PRIMARY_LOSS]: (_, servers) =>
        servers.slice(1).map((heir) => ({
          steps: ['crash n1', 'wait 100ms', `request ${heir} promote`],
          touches: ['n1'],
          lost: ['n1'],
        })),
    },
    check: (trial, { healthy }) => expectWrites(trial, healthy, 1_000),
  },
  {
    ...WRITE,
    clusters: [
      threeServers('mongodb-majority', { electionTimeoutMillis: 2_000, heartbeatIntervalMillis: 400 }),
      ...['postgres-sync', 'mysql-semisync', 'mariadb-semisync'].map((preset) => ({
        servers: 4,
        settings: { preset, failover: 'monitor' },
      })),
    ],
    faults: {
      [PRIMARY_LOSS]: (trial, servers) => [
        ...crashPoints(trial, ['n1'], 80),
        ...pauses(['n1']),
        ...partitions([['n1']], servers),
      ],
    },
    check: (trial) => expectWrites(trial.wait(5_000), ['n2', 'n3'], 1_000),
  },
];

/** Two clients send a command each, at the same time, through every pair of servers. */
function races(servers: Nodes, ...pairs: readonly (readonly [string, string])[]): readonly Fault[] {
  return subsets(servers, 2).map(([one, other]) => ({
    steps: pairs.flatMap(([first, second]) => [`request c1>${one} ${first}`, `request c2>${other} ${second}`]),
    touches: ['clients'],
  }));
}

const IDLE: typeof WRITE = { prepare: (trial) => trial.wait(200), window: 300 };

export const multiPrimary: readonly Experiment[] = [
  {
    ...WRITE,
    clusters: [{ servers: 4 }, { servers: 3, settings: { pushWrites: false, conflicts: 'siblings' } }],
    faults: {
      'crashes and partitions: a client can read and write as long as it reaches one server': (_, servers) => [
        ...crashes(subsetsUpTo(servers, servers.length - 1)),
        ...splits(subsetsUpTo(servers.slice(1), servers.length - 1), servers),
      ],
      'lost, duplicated or reordered messages: anti-entropy brings every server up to date': (trial) => [
        ...BAD_NETWORKS,
        ...messageFaults(trial, 60),
      ],
    },
    tolerates: (lost, { scenario }) => lost.length < scenario.servers.length,
    check(trial, { healthy, noisy }) {
      const bound = { within: noisy ? 8_000 : 50, repeat: noisy };
      for (const server of healthy) {
        const fork = onlyThrough(trial, server);
        fork.expectSuccess(`c2>${server} put x 2`, bound);
        fork.expectSuccess(`c2>${server} get x`, bound);
        repair(fork);
        expectEverywhere(fork, trial.scenario.servers, 'x', ['2'], noisy ? 8_000 : 2_000);
      }
    },
  },
  {
    ...IDLE,
    clusters: [{ servers: 4 }],
    faults: {
      'concurrent updates of counters and sets, which are merged without losing any': (_, servers) =>
        races(servers, ['increment likes 2', 'increment likes 3'], ['add cart milk', 'add cart eggs']),
    },
    check(trial, { healthy }) {
      expectEverywhere(trial, healthy, 'likes', ['5'], 1_000);
      expectEverywhere(trial, healthy, 'cart', ['milk', 'eggs'], 1_000);
    },
  },
  {
    ...IDLE,
    // With these latencies, neither write can reach the other server first, so they are always concurrent.
    clusters: [{ servers: 4, settings: { conflicts: 'siblings' }, network: { latency: '11-20ms' } }],
    faults: {
      'concurrent writes to one register, if siblings are kept': (_, servers) =>
        races(servers, ['put x tea', 'put x coffee']),
    },
    check: (trial, { healthy }) => expectEverywhere(trial, healthy, 'x', ['tea', 'coffee'], 1_000),
  },
];

const RING_OUTAGES = 'crashed or partitioned servers: other servers accept their writes and deliver them later';

export const ring: readonly Experiment[] = [
  {
    ...WRITE,
    clusters: [{ servers: 5 }, { servers: 5, settings: { tokens: 1, syncEvery: 0, conflicts: 'last-writer-wins' } }],
    faults: {
      [RING_OUTAGES]: (_, servers) => [
        ...crashes(subsetsUpTo(servers, 3)),
        ...partitions(singly(servers), servers),
        ...pauses(servers),
      ],
      'partitions: with sloppy quorums, each side with at least W servers accepts writes, and no acknowledged write is lost':
        (_, servers) => splits(subsets(servers, 2), servers),
      'messages that are lost, duplicated, delayed or reordered': (trial) => [
        ...BAD_NETWORKS,
        ...messageFaults(trial, 50),
      ],
    },
    tolerates: (lost) => lost.length <= 3,
    check(trial, { healthy, noisy }) {
      const bound = { within: noisy ? 15_000 : 1_000, repeat: noisy };
      for (const server of healthy) {
        onlyThrough(trial, server).expectSuccess(`c2>${server} put x 2`, bound);
        onlyThrough(trial, server).expectSuccess(`c2>${server} get old`, bound);
      }
      trial.expectSuccess(`c2>${healthy.at(-1)} put y 2`, bound);
      repair(trial);
      expectEverywhere(trial, trial.scenario.servers, 'y', ['2'], noisy ? 15_000 : 2_000);
      trial.expectHeld('Durable');
    },
  },
  {
    ...WRITE,
    clusters: [{ servers: 6, settings: { members: 'n1 n2 n3 n4 n5' } }],
    faults: {
      [RING_OUTAGES]: () =>
        crashes(singly(['n2', 'n3', 'n4', 'n5'])).map((fault) => ({ ...fault, touches: [...fault.touches, 'crash'] })),
      // The ring refuses a change of members while another one is in progress.
      'servers that join and leave while clients read and write': (_, servers) => [
        { steps: ['request c3>n6 join n6'], touches: ['members'] },
        ...except(servers, ['n6']).map((server) => ({
          steps: [`request c3>${server} leave ${server}`],
          touches: [server, 'members'],
        })),
      ],
    },
    check(trial, { healthy }) {
      for (const key of ['x', 'y'])
        for (const server of healthy) {
          trial.expectSuccess(`c2>${server} put ${key}${server} 2`, { within: 1_000 });
          trial.expectSuccess(`c2>${server} get old`, { within: 1_000 });
        }
      if (trial.operations.some(({ client, returned }) => client === 'c3' && returned?.outcome !== 'ok'))
        trial.fail('the change of members did not succeed');
      expectEverywhere(trial, healthy, 'old', ['1'], 2_000);
    },
  },
];
