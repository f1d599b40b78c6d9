/** All properties of ZAB, checked at every event. The most widely relevant come first. */
import { valueAt } from '#base/key-table.ts';
import { at, items } from '#base/sequence.ts';
import { exemptionOf } from '#model/property.ts';
import type { Params } from '#model/protocol.ts';
import { markIfCurrent } from '#protocols/shared/client/verify/current-value.ts';
import { checkingResponses, differingKey, findWrongData } from '#protocols/shared/client/verify/reference-store.ts';
import { needsSessions } from '#protocols/shared/client/verify/sessions.ts';
import { firstViolation, propertiesFromTable, type PropertyParamsOf } from '#protocols/shared/kit/verify/properties.ts';
import { CASES } from './cases.ts';
import { committedAfter, committedAt, lastCommitted, placeAfter, type Delivery, type ZabObserved } from './observer.ts';
import { isBetterVote, recordChange, leadersOf, memoryOf, serversUp, type ZabMoment } from './records.ts';
import { lastLogged, txnAt } from '#protocols/zab/node/history.ts';
import type { ServerState } from '#protocols/zab/node/state.ts';
import { counterOf, epochOf, type Zxid } from '#protocols/zab/node/zxid.ts';
import {
  always,
  claims,
  eachClaim,
  eachDelivery,
  newLeader,
  sometimes,
  timed,
  where,
  withBystanders,
} from './property.ts';
import { clientAnswered } from '#protocols/shared/kit/verify/each.ts';
import { readMode } from '#protocols/shared/client/node/key-value.ts';
import { overdue } from '#protocols/shared/kit/verify/liveness.ts';
import { onClockOf } from '#protocols/shared/kit/verify/health.ts';
import { hearsAllVotes, quorumAround, timeToEstablish } from './liveness.ts';
import { ticksToMillis, isVoter, votersOf } from '#protocols/zab/node/settings.ts';
import { DISK_PROPERTIES } from './disk-properties.ts';

const PROPERTIES = {
  // Leadership (Zab §IV, phases 1 and 2)
  Leadership1: where(
    (moment) => newLeader(moment) !== null,
    always('Zab.tla, Leadership1', 'facts', (moment) => {
      const begun = newLeader(moment);
      if (begun === null) return null;
      const { epoch, leader: second } = begun;
      return firstViolation(leadersOf(moment.world), ({ env, phase, currentEpoch }) =>
        env.self !== second && phase !== 'DISCOVERY' && currentEpoch === epoch
          ? { epoch, first: env.self, second }
          : null,
      );
    }),
  ),

  Leadership2: where(
    (moment) => newLeader(moment) !== null,
    always('Zab.tla, Leadership2', 'facts', (moment, _was, { leaders }) => {
      const { epoch = 0, leader: second = '' } = newLeader(moment) ?? {};
      const first = leaders[epoch];
      return first === undefined || first === second ? null : { epoch, first, second };
    }),
  ),

  /** At the end of phase 1, the leader has the most recent history among the servers that acknowledged the epoch. */
  LeaderNewest: where(
    (moment) => newLeader(moment) !== null,
    always('Zab §IV, phase 1; Leader.java, waitForEpochAck', 'facts', (moment, was) => {
      const begun = newLeader(moment);
      const before = begun && memoryOf(was.nodes[begun.leader]);
      const leading = begun?.state?.leading;
      if (begun === null || before === null || leading == null) return null;
      const { epoch, leader } = begun;
      const { currentEpoch } = before;
      const lastZxid = lastLogged(before);
      return firstViolation(leading.electing, (follower) => {
        const { currentEpoch: followerEpoch = -1, lastZxid: followerZxid = 0 } = leading.learners[follower] ?? {};
        return isBetterVote(
          { peerEpoch: followerEpoch, zxid: followerZxid },
          { peerEpoch: currentEpoch, zxid: lastZxid },
        )
          ? { leader, epoch, currentEpoch, lastZxid, follower, followerEpoch, followerZxid }
          : null;
      });
    }),
  ),

  /** A leader whose epoch a quorum has accepted has everything that earlier leaders committed. */
  LeaderLogCompleteness: where(
    (moment, _was, observed) => (lastCommitted(observed)?.epoch ?? Infinity) < (newLeader(moment)?.epoch ?? 0),
    always('Zab §IV, phase 1', 'facts', (moment, _was, observed) => {
      const state = newLeader(moment)?.state ?? null;
      const missing = state === null ? null : missed(observed, state, Math.max(state.log.base, observed.given));
      const [first] = observed.deliveries;
      if (missing !== null || first === undefined || lastCommitted(observed)?.by !== moment.node) return missing;
      return firstViolation(leadersOf(moment.world), (other) =>
        other.env.self === moment.node || other.phase === 'DISCOVERY'
          ? null
          : missed(observed, other, Math.max(first.previous, other.log.base)),
      );
    }),
  ),

  // What is delivered, and in which order (§III and §IV)
  /** The delivered part of a serving server's log is a prefix of the global delivery order. */
  PrefixConsistency: always('Zab.tla, PrefixConsistency', 'states', (moment, was, observed) => {
    const change = recordChange(moment, was);
    const after = memoryOf(change?.after);
    if (change === null || after?.phase !== 'BROADCAST') return null;
    const before = memoryOf(change.before);
    const known = before?.phase === 'BROADCAST' ? before.lastCommitted : 0;
    if (known === after.lastCommitted && before?.phase === 'BROADCAST') return null;
    const from = Math.max(known, after.log.base, observed.given);
    const delivered = after.log.txns.filter(({ zxid }) => zxid > from && zxid <= after.lastCommitted);
    const place = placeAfter(observed, from);
    return firstViolation(delivered.entries(), ([index, { zxid }]) => {
      const expected = at(observed.committed, place + index);
      return expected?.zxid === zxid
        ? null
        : { node: change.id, zxid, expected: expected?.zxid ?? 0, by: expected?.by ?? change.id };
    });
  }),

  TotalOrder: eachDelivery('Zab §III, Total order', (delivery, node, observed) => {
    const { zxid, previous, expected } = delivery;
    if (zxid <= previous) return { node, zxid, expected: previous, by: node };
    if (expected === null || expected.zxid === zxid || !isKnown(observed, delivery)) return null;
    return committedAt(observed, zxid) && { node, zxid, expected: expected.zxid, by: expected.by };
  }),

  Agreement: eachDelivery('Zab §III, Agreement', (delivery, node, observed) => {
    const { zxid, value, expected } = delivery;
    if (expected === null || !isKnown(observed, delivery)) return null;
    const { zxid: other, value: otherValue, by } = expected;
    const same = other === zxid ? otherValue === value : committedAt(observed, zxid) !== null;
    return same ? null : { node, zxid, value, other, otherValue, by };
  }),

  /** Every delivered transaction was proposed or was on a starting disk. */
  Integrity: eachDelivery('Zab §III, Integrity', ({ zxid, value }, node, observed) => {
    const own = observed.proposed[epochOf(zxid)];
    const proposed = own === undefined ? value : (at(own, counterOf(zxid) - 1) ?? null);
    return proposed === value ? null : { node, zxid, value, proposed };
  }),

  LocalPrimaryOrder: eachDelivery('Zab §III, Local primary order', ({ zxid, previous }, node, observed, world) => {
    const sameEpoch = epochOf(previous) === epochOf(zxid);
    if (counterOf(zxid) === (sameEpoch ? counterOf(previous) : 0) + 1) return null;
    // A scenario's starting disk may begin at any zxid.
    const first = memoryOf(world.nodes[node])?.log.txns[0];
    return observed.proposed[epochOf(zxid)] === undefined && first?.zxid === zxid ? null : { node, zxid, previous };
  }),

  GlobalPrimaryOrder: eachDelivery('Zab §III, Global primary order', ({ zxid, previous }, node) =>
    epochOf(zxid) < epochOf(previous) ? { node, zxid, previous } : null,
  ),

  PrimaryIntegrity: eachClaim('Zab §III, Primary integrity', 'proposes', ({ epoch, zxid }, node, observed) => {
    const missing = committedAfter(observed, observed.places[node]?.last ?? 0);
    return missing !== null && epochOf(missing.zxid) < epoch
      ? { node, epoch, zxid, missing: missing.zxid, by: missing.by }
      : null;
  }),

  ...DISK_PROPERTIES,

  // Guarantees that clients can observe
  /** A serving server's data, and what it responds to a read, follow from the transactions that it has delivered. */
  SameState: checkingResponses(
    always('ZooKeeper (USENIX ATC 2010) §4.1', (moment, was, { reference }) => {
      const change = recordChange(moment, was);
      const [before, own] = [memoryOf(change?.before), memoryOf(change?.after)];
      if (own?.phase !== 'BROADCAST') return null;
      const { lastCommitted: zxid, machine } = own;
      if (before?.phase === 'BROADCAST' && before.machine === machine && before.lastCommitted === zxid) return null;
      const other = serversUp(moment.world).find(
        (one) => one !== own && one.phase === 'BROADCAST' && one.lastCommitted === zxid,
      );
      const key = other === undefined ? null : differingKey(machine.store, other.machine.store);
      if (other === undefined || key === null) return findWrongData(reference, own.env.self, zxid, machine.store);
      const [value = null, otherValue = null] = [valueAt(machine.store, key), valueAt(other.machine.store, key)];
      return { node: own.env.self, other: other.env.self, zxid, key, value, otherValue };
    }),
    ({ node, command }, _observed, { nodes }) => {
      const state = memoryOf(nodes[node]);
      return state === null || readMode(command, state.env.config) === 'sync' ? undefined : state.lastCommitted;
    },
  ),

  /** This includes the writes that the client has given up on. A repeated command is left to `ExactlyOnce`. */
  ClientOrder: withBystanders(
    eachDelivery('ZooKeeper (USENIX ATC 2010) §2.3, FIFO client order', (delivery, node, { executed, syncedReads }) => {
      const { zxid, value, client, session, seq, expected } = delivery;
      const own = client === null || seq < 1 || expected !== null ? undefined : executed[client];
      if (own === undefined || (session !== null && at(own, seq - 1) !== zxid)) return null;
      for (let later = seq + 1; later <= own.length; later += 1) {
        const laterZxid = at(own, later - 1)!;
        if (laterZxid !== 0 && laterZxid < zxid) return { node, client: client!, seq, zxid, value, later, laterZxid };
      }
      // sync() is not logged, so only the leader that handled it can keep this order.
      const read = syncedReads[client!];
      const isOvertaken = read !== undefined && read.seq > seq && read.epoch === epochOf(zxid) && read.zxid < zxid;
      return isOvertaken ? { node, client: client!, seq, zxid, value, later: read.seq, laterZxid: null } : null;
    }),
    // A lost disk can explain this only if it has made the servers' histories differ.
    (_disk, _params, { reference }) => reference !== null,
  ),

  /** A command with a session is executed under one zxid only, however often it was sent. */
  ExactlyOnce: needsSessions(
    eachClaim('ZooKeeper (USENIX ATC 2010) §4.4', 'delivers', (delivery, node, { executed }) => {
      const { client, session, seq, zxid, value } = delivery;
      const own = session === null || client === null || seq < 1 ? undefined : executed[client];
      const known = own === undefined ? 0 : (at(own, seq - 1) ?? 0);
      if (known === 0 || known === zxid) return null;
      return { node, client: client!, seq, first: Math.min(known, zxid), again: Math.max(known, zxid), value };
    }),
  ),

  /**
   * sync() guarantees only the commits of the current epoch, because a deposed leader that has not noticed yet also
   * completes it.
   */
  SyncBarrier: checkingResponses(
    eachClaim('ZooKeeper (USENIX ATC 2010) §4.4', 'reads', (read, node, observed, world) => {
      const { op, mode, lastCommitted, epoch } = read;
      const committed = mode === 'sync' ? (observed.reads[op]?.[epoch] ?? 0) : 0;
      if (lastCommitted >= committed) return null;
      const missed = items(observed.committed).flatMap(({ zxid, value }) =>
        zxid > lastCommitted && zxid <= committed ? [value] : [],
      );
      const isUpToDate = (server: ServerState): boolean => server.lastCommitted >= committed;
      return { op, node, epoch, lastCommitted, committed, ...markIfCurrent(world, { op, node, missed, isUpToDate }) };
    }),
    ({ node, op, command }, { reads }, { nodes }) => {
      const state = memoryOf(nodes[node]);
      return state !== null && readMode(command, state.env.config) === 'sync'
        ? Math.max(state.lastCommitted, reads[op]?.[state.currentEpoch] ?? 0)
        : undefined;
    },
  ),

  // Liveness without faults
  /**
   * This is about efficiency rather than safety. If all servers can reach each other and start an election together,
   * they do not choose a leader that would have to step down.
   */
  BestElected: timed(
    'FastLeaderElection.java, finalizeWait',
    'facts',
    ({ node, world, effects }, _was, { looks, liveness }) => {
      const [elected] = claims({ effects }, 'elects');
      if (elected === undefined) return null;
      const { leader, peerEpoch, zxid, round } = elected;
      const own = looks[node!]?.[round];
      const state = memoryOf(world.nodes[node!]);
      const [least] = world.network.latency;
      if (
        own === undefined ||
        state === null ||
        liveness.health.since > own.at ||
        !hearsAllVotes(world, liveness, state)
      )
        return null;
      return firstViolation(quorumAround(world, liveness, node!), (better) => {
        const look = looks[better]?.[round];
        const tookPart = look !== undefined && Math.abs(look.at - own.at) < least && isVoter(state.env, better);
        return tookPart && isBetterVote(look, { peerEpoch, zxid })
          ? { node: node!, leader, better, peerEpoch, zxid, betterEpoch: look.peerEpoch, betterZxid: look.zxid }
          : null;
      });
    },
  ),

  /** A connected quorum eventually has a serving leader. */
  LeaderInTime: timed('Zab §IV, phases 1 and 2', ({ node, world }, _was, { liveness }) => {
    const state = memoryOf(world.nodes[node ?? '']);
    if (state === null || state.phase === 'BROADCAST') return null;
    const since = overdue(world.now, timeToEstablish(state), liveness.health.since, liveness.led);
    if (since === null) return null;
    const group = quorumAround(world, liveness, node!);
    if (leadersOf(world).some(({ env, phase }) => phase === 'BROADCAST' && group.includes(env.self))) return null;
    const voters = votersOf(state.env).filter(
      (id) => group.includes(id) && memoryOf(world.nodes[id])!.role !== 'STOPPED',
    );
    return voters.length === 0 ? null : { voters, since };
  }),

  /** A server that can reach a serving leader joins it. ZooKeeper refuses one that has accepted a later epoch. */
  JoinInTime: {
    ...timed(
      'ZOOKEEPER-1732; FastLeaderElection.java, receivedFollowingNotification',
      ({ node, world }, _was, { liveness }) => {
        const state = memoryOf(world.nodes[node ?? '']);
        const idle = liveness.idle[node ?? ''];
        if (state === null || overdue(world.now, timeToEstablish(state), liveness.health.since, idle) === null)
          return null;
        return firstViolation(leadersOf(world), ({ env, currentEpoch: epoch }) => {
          const leader = env.self;
          const since = overdue(
            world.now,
            timeToEstablish(state),
            liveness.health.since,
            idle,
            liveness.serving[leader],
          );
          const isLate = since !== null && quorumAround(world, liveness, leader).includes(node!);
          return isLate ? { node: node!, leader, epoch, since } : null;
        });
      },
    ),
    exemption: ({ node, epoch }: Params, _observed: ZabObserved, { world }: ZabMoment) =>
      memoryOf(world.nodes[String(node)])!.acceptedEpoch > Number(epoch)
        ? { ...exemptionOf('later-epoch'), node: String(node) }
        : null,
  },

  /** A leader's proposals are committed within a bounded time. */
  CommitInTime: timed('Zab §IV, phase 3', ({ node, world }, _was, { liveness }) => {
    const oldest = liveness.oldest[node ?? ''];
    const state = oldest === undefined ? null : memoryOf(world.nodes[node!]);
    if (oldest === undefined || state?.role !== 'LEADING') return null;
    const since = overdue(world.now, timeToEstablish(state), liveness.health.since, oldest.since);
    if (since === null || quorumAround(world, liveness, node!).length === 0) return null;
    return { leader: node!, epoch: state.currentEpoch, zxid: oldest.zxid, since };
  }),

  /**
   * A leader that cannot reach a quorum steps down. The bound allows for noticing a tick late and for slow clocks.
   */
  LeaderInReach: timed('Leader.java, lead', ({ node, world }, _was, { liveness }) => {
    const alone = liveness.isolated[node ?? ''];
    const state = alone === undefined ? null : memoryOf(world.nodes[node!]);
    if (state?.role !== 'LEADING' || state.phase !== 'BROADCAST') return null;
    const limit = onClockOf(world, node!, 3 * ticksToMillis(state.env, 'syncLimit'));
    const since = overdue(world.now, limit, alone, liveness.health.since);
    return since === null ? null : { leader: node!, epoch: state.currentEpoch, since };
  }),

  // Outcomes that a run should reach
  Established: sometimes('Zab §IV, phase 1', 'facts', (moment) => {
    const { leader, epoch = 0 } = newLeader(moment) ?? {};
    return leader === undefined ? null : { leader, epoch };
  }),

  Delivered: sometimes('Zab §IV, phase 3', 'facts', ({ node }, _was, { deliveries }) =>
    firstViolation(deliveries, ({ zxid, value }) => ({ node: node!, zxid, value })),
  ),

  Answered: sometimes('ZooKeeper (USENIX ATC 2010) §2', clientAnswered),
};

/** The parameters of each property's violation, which its message uses. */
export type PropertyParams = PropertyParamsOf<typeof PROPERTIES>;
export type ZabProperty = keyof PropertyParams;

export const ZAB_PROPERTIES = propertiesFromTable(PROPERTIES, CASES);

/** The first transaction after `from` that was committed in an earlier epoch but is not in the leader's history. */
function missed(observed: ZabObserved, { env, currentEpoch: epoch, log, snapshot }: ServerState, from: Zxid) {
  for (let txn = committedAfter(observed, from); txn !== null; txn = committedAfter(observed, txn.zxid)) {
    const { zxid, epoch: committedIn } = txn;
    if (committedIn >= epoch || zxid <= snapshot.zxid || txnAt(log, zxid) !== null) continue;
    const found = log.txns.find((other) => other.zxid > zxid)?.zxid ?? null;
    return { leader: env.self, epoch, zxid, committedIn, found };
  }
  return null;
}

/** False for transactions that are hidden by a scenario's starting snapshot. */
function isKnown({ given }: ZabObserved, { zxid }: Delivery): boolean {
  return zxid > given;
}
