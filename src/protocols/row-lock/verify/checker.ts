/** Describes the database lock to the lock observer: when a lease ends, and what is guaranteed. */
import type { Millis } from '#model/protocol.ts';
import type { Guarantee } from '#model/spec.ts';
import type { Scenario } from '#model/trace.ts';
import { MOST_DRIFT, MOST_LATENCY, type DisturbanceKind } from '#protocols/shared/locks/verify/disturbances.ts';
import { grantNamed, isInForce } from '#protocols/shared/locks/verify/ledger.ts';
import type { LockFailure, LockObserved, ServiceChecker } from '#protocols/shared/locks/verify/observed.ts';
import {
  dueOf,
  remember,
  serverOf,
  trueTimeOf,
  type Cluster,
  type LockMoment,
  type LockWorld,
} from '#protocols/shared/locks/verify/records.ts';
import type { LockChange } from '#protocols/shared/locks/node/claims.ts';
import { lacks } from '#protocols/row-lock/node/corrections.ts';
import { granted } from '#protocols/row-lock/node/database.ts';
import { numberSetting, expiryOf, hasLease, booleanSetting } from '#protocols/row-lock/node/settings.ts';
import {
  CLIENT_TIMERS,
  databaseOf,
  grantOf,
  type DatabaseDisk,
  type RowTypes,
} from '#protocols/row-lock/node/state.ts';
import { protectionOf } from '#protocols/shared/locks/node/settings.ts';
import { isWithinReach } from '#protocols/shared/locks/verify/promises.ts';

/** The times at which the database crashed with commits that were waiting for their flush. */
type LossyCrashes = readonly Millis[];

function unforced(cluster: Cluster): readonly DisturbanceKind[] {
  if (booleanSetting(cluster, 'synchronousCommit')) return [];
  return [lacks(cluster, 'flush-asynchronous-commits') ? 'lost-write' : 'server-crash'];
}

/** A torn step can set the timer and crash in one event. */
function crashesBeforeFlush({ node, world, effects }: LockMoment, was: LockWorld): boolean {
  if (node === null || world.nodes[node]!.status !== 'down') return false;
  return 'flush' in was.nodes[node]!.timers || effects.some((one) => one.type === 'setTimer' && one.timer === 'flush');
}

/** A crash that lost no commit can still end a lock that is tied to a connection, and so let accesses overlap. */
function isHarmlessCrash(at: Millis, { property, observed: { cluster, own } }: LockFailure): boolean {
  if (property === 'ResourceExclusive') return false;
  const endsLocks =
    expiryOf(cluster) === 'connection' && ['EndsRightly', 'BeliefInside', 'LeaseInside'].includes(property);
  return !endsLocks && !(own as LossyCrashes).includes(at);
}

const BY_EXPIRY: { readonly [expiry in ReturnType<typeof expiryOf>]: readonly DisturbanceKind[] } = {
  unchanged: [],
  'database-clock': ['clock-jump'],
  connection: ['client-cut', 'server-crash'],
  never: [],
};

const ofForm = (cluster: Cluster) => [...unforced(cluster), ...BY_EXPIRY[expiryOf(cluster)]];

/** A client measures the round trip of a renewal on its wall clock. */
const ofBelief = (cluster: Cluster): readonly DisturbanceKind[] => [...ofForm(cluster), 'clock-jump'];

/**
 * The disk after a crash may differ from the database's claims, if it lost a write or crashed between a write and its
 * claim.
 */
function foundOnDisk(rows: DatabaseDisk['rows'], { ledger }: LockObserved, mayBeLost: boolean): readonly LockChange[] {
  const ended = ledger.grants.filter(isInForce).flatMap(({ lock, id }): readonly LockChange[] => {
    const owner = rows[lock]?.owner ?? null;
    if (owner !== null && grantOf(owner) === id) return [];
    return [{ type: 'ended', lock, id, why: mayBeLost ? 'lost' : owner === null ? 'released' : 'expired' }];
  });
  const begun = Object.entries(rows).flatMap(([lock, { owner }]) =>
    owner === null || grantNamed(ledger, grantOf(owner)) !== undefined ? [] : [granted(lock, owner)],
  );
  return [...ended, ...begun];
}

export const rowChecker: ServiceChecker<RowTypes, LossyCrashes> = {
  without: ['OneEntry', 'OneWake', 'InLine'],
  assumes: {
    NoLostUpdate: unforced,
    NoStaleWrite: unforced,
    TokensRise: unforced,
    EndsRightly: (cluster) => [...ofForm(cluster), 'clock-rate'],
    BeliefInside: ofBelief,
    LeaseInside: ofBelief,
    HandedOn: (cluster) => (expiryOf(cluster) === 'database-clock' ? ['clock-jump'] : []),
  },
  canExplain(disturbance, failure): boolean {
    const { cluster, disturbances } = failure.observed;
    if (disturbance.kind === 'server-crash' && isHarmlessCrash(disturbance.at, failure)) return false;
    // A lost commit can repeat a token, but the other protections use none.
    if (['NoLostUpdate', 'NoStaleWrite'].includes(failure.property)) return protectionOf(cluster) === 'token';
    // A client whose clock jumps forward only stops relying on its lease early.
    if (disturbance.kind === 'clock-jump' && cluster.clients.includes(disturbance.node!))
      return disturbances.some(({ kind }) => kind === 'client-clock-back');
    return isWithinReach(disturbance, rowChecker as ServiceChecker, failure);
  },
  noticesJump: (node, { packets }, cluster) =>
    cluster.clients.includes(node)
      ? packets.some(({ from, to }) => from === node || to === node)
      : expiryOf(cluster) === 'database-clock',
  timedBy: CLIENT_TIMERS,
  expiresAtClient: (cluster) => expiryOf(cluster) === 'unchanged',
  handOver: (cluster) =>
    hasLease(cluster) ? numberSetting(cluster, 'lease') + numberSetting(cluster, 'poll') + 2 * MOST_LATENCY : Infinity,
  deadline(world, { lock, renewed }, { cluster }) {
    if (!hasLease(cluster)) return null;
    if (expiryOf(cluster) === 'unchanged') return renewed + numberSetting(cluster, 'lease');
    const record = world.nodes[databaseOf(cluster)]!;
    const row = serverOf(record)?.rows[lock];
    return row === undefined ? null : trueTimeOf(record, row.until);
  },
  willWake: (world, client) => dueOf(world, client, 'poll') !== null,
  expiredEarly: ({ renewed }, { world }, { cluster }) =>
    hasLease(cluster) && world.now - renewed < numberSetting(cluster, 'lease') * (1 - 2 * MOST_DRIFT),
  changes(moment, was, observed) {
    const { cluster, disturbances } = observed;
    const record = moment.node === databaseOf(cluster) ? moment.world.nodes[moment.node]! : null;
    if (record?.status !== 'down') return [];
    const mayBeLost = lacks(cluster, 'flush-asynchronous-commits')
      ? disturbances.some(({ kind }) => unforced(cluster).includes(kind))
      : crashesBeforeFlush(moment, was);
    return foundOnDisk(record.durable?.kind === 'server' ? record.durable.rows : {}, observed, mayBeLost);
  },
  observer: {
    initial: () => [],
    observe: ({ own }, moment, was) => (crashesBeforeFlush(moment, was) ? remember(own, moment.world.now) : own),
  },
};

/** A database that loses a write can issue the same token twice. */
export function rowGuarantee({ config }: Scenario): Guarantee | null {
  return config['synchronousCommit'] === false && (config['protection'] ?? 'token') === 'token' ? null : 'linearizable';
}
