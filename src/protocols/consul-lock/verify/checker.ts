/**
 * Describes the Consul lock to the lock observer: when a session ends, when a lock-delay runs, and what Consul
 * guarantees.
 */
import type { Millis, NodeId } from '#model/protocol.ts';
import { numberSetting, booleanSetting, TTL_MULTIPLIER } from '#protocols/consul-lock/node/settings.ts';
import type { ConsulTypes } from '#protocols/consul-lock/node/state.ts';
import { consulLog } from '#protocols/consul-lock/node/store.ts';
import { endedGrants } from '#protocols/shared/locks/verify/breaches.ts';
import { MOST_LATENCY, type DisturbanceKind } from '#protocols/shared/locks/verify/disturbances.ts';
import type { LockObserved, ServiceChecker } from '#protocols/shared/locks/verify/observed.ts';
import { dueOf, remember, serverOf, trueTimeOf, type LockMoment } from '#protocols/shared/locks/verify/records.ts';
import {
  expiredWithin,
  NO_SESSIONS,
  sessionDeadline,
  sessionOf,
  withSessions,
  type Sessions,
} from '#protocols/shared/locks/verify/sessions.ts';
import { sessionOfPlace } from '#protocols/shared/locks/node/raft-leader.ts';
import { lastIndex, type RaftState } from '#protocols/raft/node/group.ts';

/** A lock-delay as tracked by the leader. `to` may be in the future. `due` is its planned end, if a new leader forgot it. */
export type DelaySpan = {
  readonly lock: string;
  readonly node: NodeId;
  readonly from: Millis;
  readonly to: Millis;
  readonly due?: Millis;
};

export interface ConsulObserved extends Sessions {
  readonly delays: readonly DelaySpan[];
  /**
   * Each lock's latest invalidation. `proposed` is the end of the leader's log at that time; acquires accepted before
   * then are not refused.
   */
  readonly invalidations: {
    readonly [lock: string]: {
      readonly at: Millis;
      readonly epoch: number;
      readonly proposed: number;
      /** The entry that invalidated the session, or an earlier one. */
      readonly index: number;
    };
  };
}

/** The response to a renewal may be old, or come from a leader that was deposed while it was paused. */
const LATE_ANSWERS: readonly DisturbanceKind[] = ['delay', 'server-pause'];

export const consulChecker: ServiceChecker<ConsulTypes, ConsulObserved> = {
  without: ['OneEntry', 'OneWake', 'InLine'],
  assumes: {
    BeliefInside(cluster) {
      // The holder only learns from a response that its session has ended, and a partition blocks that response.
      if (!booleanSetting(cluster, 'renewalDeadline')) return [...LATE_ANSWERS, 'client-cut', 'server-cut'];
      // A failed node check ends a session before the holder's own deadline.
      return booleanSetting(cluster, 'nodeCheck') ? [...LATE_ANSWERS, 'client-cut'] : LATE_ANSWERS;
    },
    LeaseInside: LATE_ANSWERS,
    EndsRightly: ['clock-rate'],
  },
  handOver: (cluster) =>
    Math.max(
      TTL_MULTIPLIER * numberSetting(cluster, 'ttl') + numberSetting(cluster, 'lockDelay'),
      numberSetting(cluster, 'blockFor'),
    ) +
    numberSetting(cluster, 'acquireAgain') +
    8 * MOST_LATENCY,
  deadline: (world, { id }, { own }) => sessionDeadline(world, own, sessionOfPlace(id)),
  willWake: (world, client) => (dueOf(world, client, 'call:lock') ?? dueOf(world, client, 'acquire')) !== null,
  /** Consul guarantees one TTL, although it waits for two. */
  expiredEarly: (grant, _moment, { own, cluster }) =>
    expiredWithin(sessionOf(own, grant), numberSetting(cluster, 'ttl')),
  observer: {
    initial: () => ({ ...NO_SESSIONS, delays: [], invalidations: {} }),
    observe: (observed, moment) =>
      withDelays(withInvalidations(withSessions(consulLog, observed.own, moment), observed, moment), moment),
  },
};

type Moment = LockMoment<ConsulTypes>;

function withInvalidations(own: ConsulObserved, observed: LockObserved, { node, world }: Moment): ConsulObserved {
  const ended = endedGrants(observed).filter(({ end }) => end!.why !== 'released');
  const raft = ended.length === 0 ? undefined : (serverOf(world.nodes[node!])?.log as RaftState | undefined);
  if (raft === undefined) return own;
  const record = {
    at: world.now,
    epoch: consulLog.status(raft).epoch,
    proposed: lastIndex(raft.log),
    index: observed.before!.index + 1,
  };
  const fresh = Object.fromEntries(ended.map(({ lock }) => [lock, record]));
  return { ...own, invalidations: { ...own.invalidations, ...fresh } };
}

/** Records only the leader's lock-delays. */
function withDelays(own: ConsulObserved, { node, world: { nodes, now } }: Moment): ConsulObserved {
  const state = node === null || node !== own.leader?.node ? null : serverOf(nodes[node]);
  if (state === null || !consulLog.status(state.log).ready) return own;
  const kept = Object.entries(state.local.delays)
    .map(([lock, reading]) => {
      const byClock = booleanSetting(state.env, 'wallClockDelay') ? trueTimeOf(nodes[node!]!, reading) : Infinity;
      const to = Math.min(byClock, dueOf({ nodes }, node!, `delay:${lock}`) ?? now);
      return { lock, node: node!, from: now, to };
    })
    .filter(({ to }) => to > now);
  const same = (a: DelaySpan) => (b: DelaySpan) => a.lock === b.lock && a.node === b.node && a.to === b.to;
  const isOver = (span: DelaySpan) => span.to > now && !kept.some(same(span));
  const fresh = kept.filter((span) => !own.delays.some(same(span)));
  if (fresh.length === 0 && !own.delays.some(isOver)) return own;
  const isForgotten = (span: DelaySpan) =>
    span.node !== node && span.from < now && !kept.some(({ lock }) => lock === span.lock);
  const earlier: readonly DelaySpan[] = own.delays.map((span) =>
    isOver(span) ? { ...span, to: now, ...(isForgotten(span) && { due: span.to }) } : span,
  );
  return { ...own, delays: fresh.reduce((all, span) => remember(all, span), earlier) };
}
