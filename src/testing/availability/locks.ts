/**
 * c1 holds a lock and c2 waits for it. If c1 is lost, c2 gets the lock in time. Otherwise c1 keeps it until it unlocks.
 * Meanwhile, c3 can use another lock through each server.
 */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { ClientState } from '#protocols/shared/locks/node/client-turn.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import type { Experiment } from './experiment.ts';
import {
  clockJumps,
  crashes,
  except,
  hasMajority,
  minorities,
  partitions,
  restarts,
  singly,
  subsets,
  type Fault,
} from './faults.ts';
import type { Trial } from './trial.ts';

interface Service {
  /** The longest time from the loss of the holder until the next client has the lock. */
  readonly expiry: Millis;
  /** The servers that a client can ask. By default these are all lock servers that are not lost. */
  readonly entrances?: (healthy: readonly NodeId[]) => readonly NodeId[];
  /** The subject's limits say that the crash of a server can fail its clients' calls. */
  readonly failsCalls?: true;
}

/** The additional time for an election and for clients to find the new leader. */
const FAILOVER_MS = 2_000;

const serversOf = ({ scenario }: Trial): readonly NodeId[] => lockServers(scenario);

function holds({ world }: Trial, client: NodeId): boolean {
  return (world.nodes[client]!.state as ClientState<unknown>).beliefs['x'] !== undefined;
}

function handOver({
  expiry,
  entrances = (healthy) => healthy,
  failsCalls,
}: Service): Omit<Experiment, 'clusters' | 'faults'> {
  return {
    prepare(trial) {
      trial.wait(1_000).expectSuccess('c1 lock x', { within: 1_000 });
      trial.act('request c2 lock x');
    },
    window: 400,
    combinations: 6,
    tolerates: (lost, trial) => hasMajority(serversOf(trial), lost),
    check(trial, { lost }) {
      const healthy = except(serversOf(trial), lost);
      const hasCrashed = (server: NodeId) => lost.includes(server) || trial.world.nodes[server]!.boots > 1;
      const failover = serversOf(trial).some(hasCrashed) ? FAILOVER_MS : 0;
      const bound = { within: expiry + failover, repeat: failsCalls === true && failover > 0 };
      for (const server of entrances(healthy)) trial.fork().expectSuccess(`c3>${server} cycle y`, bound);
      if (!lost.includes('c1')) {
        trial.wait(expiry);
        const mayGiveUp = bound.repeat && trial.scenario.config['monitorRetries'] === 0;
        if (holds(trial, 'c1')) trial.expectSuccess('c1 unlock x', bound);
        else if (!mayGiveUp) trial.fail('c1 did not keep its lock');
      }
      if (trial.outcomeOf('c2', bound.within).outcome !== 'ok') {
        if (!bound.repeat) trial.fail('the waiting client did not get the lock');
        trial.expectSuccess('c2 lock x', bound);
      }
      trial.expectSuccess('c2 cycle x', bound);
      trial.expectHeld('OneHolder', 'BeliefInside', 'NoLostUpdate');
    },
  };
}

const holderCrash = (): readonly Fault[] => crashes([['c1']]);
const holderPartition = (trial: Trial): readonly Fault[] => partitions([['c1']], serversOf(trial));
const minorityCrashes = (trial: Trial): readonly Fault[] => crashes(minorities(serversOf(trial)));
const jumps = (trial: Trial): readonly Fault[] => clockJumps([...serversOf(trial), 'c1', 'c2']);

/** n1 is down just long enough to miss one request, which may be a renewal. */
function restartsAtEachRequest(trial: Trial): readonly Fault[] {
  const arrivals = trial.preview(450).filter(({ packet }) => packet?.to === 'n1');
  return arrivals.map(({ world }) => ({
    steps: ['crash n1', 'wait 5ms', 'restart n1'],
    touches: ['n1'],
    at: world.now,
  }));
}

export const zookeeperLock: readonly Experiment[] = [
  {
    ...handOver({ expiry: 1_600 }),
    clusters: [{ servers: 4 }],
    faults: {
      'a holder that crashes: its session expires, and the next in line gets the lock': holderCrash,
      'a holder that is partitioned from all servers: it stops before its session expires': holderPartition,
      'a crash of the leader: sessions and locks are in the log, and survive if clients reconnect in time':
        minorityCrashes,
      'wall clock jumps: session timeouts use monotonic timers': jumps,
    },
  },
];

export const etcdLock: readonly Experiment[] = [
  {
    ...handOver({ expiry: 1_800 }),
    clusters: [{ servers: 4 }, { servers: 6 }],
    faults: {
      'a holder that crashes: its lease expires, and the next client in the queue gets the lock': holderCrash,
      'the crash of any minority of the servers: a new leader extends every lease': minorityCrashes,
      'clock jumps: lease deadlines use monotonic timers': jumps,
    },
  },
];

export const consulLock: readonly Experiment[] = [
  {
    ...handOver({ expiry: 5_300, failsCalls: true }),
    clusters: [{ servers: 4 }, { servers: 6, settings: { monitorRetries: 3 } }],
    faults: {
      'a holder that crashes: the next client gets the lock after twice the TTL and the lock-delay': holderCrash,
      'the crash of any minority of the servers: sessions and keys are kept, and a new leader restarts every TTL':
        minorityCrashes,
      'clock jumps: sessions and lock-delays use a monotonic clock': jumps,
    },
  },
];

const CHUBBY = handOver({ expiry: 3_700 });

export const chubby: readonly Experiment[] = [
  {
    ...CHUBBY,
    prepare(trial) {
      CHUBBY.prepare(trial);
      trial.expectSuccess('c1 get cached', { within: 500 });
    },
    check(trial, damage) {
      CHUBBY.check(trial, damage);
      trial.expectSuccess('c3 set cached 1', { within: FAILOVER_MS });
      trial.expectHeld('CacheTrue');
    },
    clusters: [{ servers: 6 }],
    faults: {
      'the crash of a minority of the replicas, including the master': minorityCrashes,
      'an outage without a master that is shorter than the remaining lease plus the grace period': (trial) =>
        subsets(serversOf(trial), 3).map((majority) => ({
          steps: [`crash ${majority.join()}`, 'wait 3s', `restart ${majority[0]}`],
          touches: majority,
          lost: majority.slice(1),
        })),
      'a holder that crashes: the lock is free after its lease and the lock-delay': holderCrash,
      'a partitioned client: it stops using its locks and its cache before its lease ends': holderPartition,
    },
  },
];

const REDIS = { ...handOver({ expiry: 1_500, entrances: (healthy) => healthy.slice(0, 1) }), tolerates: () => true };
const REDIS_HOLDER = { 'a holder that crashes: its key expires after the TTL': holderCrash };

export const redisLock: readonly Experiment[] = [
  {
    ...REDIS,
    clusters: ['everysec', 'always'].map((persistence) => ({ servers: 3, settings: { persistence } })),
    faults: {
      ...REDIS_HOLDER,
      'a crash of the master, but only with an append-only file, which is off by default': (trial) => [
        ...restarts([['n1']]),
        ...restartsAtEachRequest(trial),
      ],
    },
  },
  {
    ...REDIS,
    clusters: [{ servers: 3 }, { servers: 4, settings: { waitReplicas: 1 } }],
    faults: {
      ...REDIS_HOLDER,
      'a failover, if the replica has received every change': (trial) =>
        serversOf(trial)
          .slice(1)
          .map((replica) => ({
            steps: ['crash n1', 'wait 50ms', `request ${replica} promote`],
            touches: ['n1'],
            lost: ['n1'],
          })),
    },
  },
];

const REDLOCK = handOver({ expiry: 3_000, entrances: (healthy) => healthy.slice(0, 1) });
const REDLOCK_HOLDER = { 'a holder that crashes: its keys expire after the TTL': holderCrash };

export const redlock: readonly Experiment[] = [
  {
    ...REDLOCK,
    clusters: [{ servers: 6 }, { servers: 6, settings: { inTurn: true, ttl: 1_500 } }],
    faults: {
      ...REDLOCK_HOLDER,
      'the loss of a minority of the masters: 2 of 5': (trial) => [
        ...minorityCrashes(trial),
        ...partitions(singly(serversOf(trial)), trial.scenario.clients),
      ],
      'slow messages whose replies arrive within the reply timeout, and a pause before the client’s second clock check':
        () => [
          { steps: ['latency 30-45ms'], touches: ['latency'] },
          {
            steps: ['request c3 cycle z', 'wait 5ms', 'pause c3', 'wait 1200ms', 'resume c3', 'wait 2s'],
            touches: ['c3'],
          },
        ],
    },
  },
  {
    ...REDLOCK,
    clusters: ['fsync', 'wait'].map((recovery) => ({ servers: 6, settings: { recovery } })),
    faults: {
      ...REDLOCK_HOLDER,
      'a crash and restart of a master, but only if it syncs every write or stays out of service for one TTL; neither is the default':
        (trial) =>
          restarts(singly(serversOf(trial)), 'power failure').map((fault) => ({ ...fault, touches: ['a master'] })),
    },
  },
];

export const rowLock: readonly Experiment[] = [
  {
    ...handOver({ expiry: 1_600 }),
    clusters: [
      { servers: 2 },
      { servers: 2, settings: { protection: 'transaction' } },
      { servers: 2, settings: { expiry: 'database-clock' } },
    ],
    faults: {
      'a holder that crashes: a waiting client takes the lock when the lease expires': holderCrash,
      'clocks that show different times, as long as they run at the same rate': (trial) =>
        trial.scenario.config['expiry'] === 'database-clock' ? clockJumps(['c1', 'c2']) : jumps(trial),
      'a restart of the database, if its commits are synchronous': (trial) => [
        ...restarts([['n1']], 'power failure'),
        ...restartsAtEachRequest(trial),
      ],
    },
  },
];
