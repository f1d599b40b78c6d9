/**
 * Observes the sessions of a Raft-based service: when each began, was renewed and ended, and which server is really the
 * leader.
 */
import type { Millis, NodeId } from '#model/protocol.ts';
import { claims } from '#protocols/shared/kit/verify/properties.ts';
import type { GroupStatus } from '#protocols/shared/kit/node/group.ts';
import { sessionOfPlace, type SessionChange, type SessionEnd } from '#protocols/shared/locks/node/raft-leader.ts';
import type { Log, ReplicaState } from '#protocols/shared/locks/node/replicated.ts';
import { MOST_DRIFT } from './disturbances.ts';
import type { GrantRecord } from './ledger.ts';
import { dueOf, remember, serverOf, type LockMoment, type LockWorld } from './records.ts';

export interface SessionSpan {
  readonly session: number;
  readonly client: NodeId;
  readonly from: Millis;
  /**
   * When the session was last renewed by a leader that had not been replaced. Initially this is the start of the
   * session.
   */
  readonly renewed: Millis;
  readonly end: { readonly at: Millis; readonly why: SessionEnd } | null;
}

export interface Sessions {
  /** The latest leader to become ready. It may have crashed since. */
  readonly leader: { readonly node: NodeId; readonly epoch: number } | null;
  readonly sessions: readonly SessionSpan[];
  /** The latest renewals across all sessions. */
  readonly renewals: readonly { readonly client: NodeId; readonly at: Millis }[];
}

export const NO_SESSIONS: Sessions = { leader: null, sessions: [], renewals: [] };

/** A running server's copy of the application's state. */
export interface Copy<S> {
  readonly node: NodeId;
  readonly status: GroupStatus;
  readonly store: S;
}

type AnyLog<S> = Pick<Log<S, unknown>, 'status' | 'machine'>;

export function copyAt<S>(log: AnyLog<S>, { nodes }: LockWorld, node: NodeId | null): Copy<S> | null {
  const state = node === null ? null : (serverOf(nodes[node]) as ReplicaState<unknown> | null);
  return state === null ? null : { node: node!, status: log.status(state.log), store: log.machine(state.log) };
}

/** Returns the copy on the server that took this step, if its state changed. */
export function changedCopy<S>(log: AnyLog<S>, { node, world }: LockMoment, was: LockWorld): Copy<S> | null {
  const copy = copyAt(log, world, node);
  return copy === null || copy.store === copyAt(log, was, node)?.store ? null : copy;
}

export function allCopies<S>(log: AnyLog<S>, world: LockWorld): readonly Copy<S>[] {
  return Object.keys(world.nodes).flatMap((node) => copyAt(log, world, node) ?? []);
}

/** Whether another server has applied as many entries as the one that acted. */
export function hasTwin<S>(log: AnyLog<S>, { node, world }: LockMoment): boolean {
  const applied = copyAt(log, world, node)?.status.applied;
  return allCopies(log, world).some((other) => other.node !== node && other.status.applied === applied);
}

/** Returns the most up-to-date copy, preferring the leader's. */
export function newestCopy<S>(log: AnyLog<S>, world: LockWorld): Copy<S> | undefined {
  const rank = ({ status }: Copy<S>) => 2 * status.applied + Number(status.ready);
  return allCopies(log, world).toSorted((a, b) => rank(b) - rank(a))[0];
}

/** Returns the same object if nothing has changed. */
export function withSessions<O extends Sessions>(log: AnyLog<unknown>, known: O, moment: LockMoment): O {
  const { node, world } = moment;
  const status = copyAt(log, world, node)?.status;
  if (status === undefined) return known;
  const leads = status.ready && status.epoch > (known.leader?.epoch ?? 0);
  const leader = leads ? { node: node!, epoch: status.epoch } : known.leader;
  let { sessions, renewals } = known;
  for (const change of claims<SessionChange>(moment, 'session')) {
    if (change.what === 'renewed' && change.epoch !== leader?.epoch) continue;
    sessions = withChange(sessions, change, world.now);
    if (change.what === 'renewed') renewals = remember(renewals, { client: change.client, at: world.now });
  }
  return leader === known.leader && sessions === known.sessions ? known : { ...known, leader, sessions, renewals };
}

/** Every server claims an entry's effect, and again after a restart. Only the first claim counts. */
function withChange(spans: readonly SessionSpan[], { session, client, what }: SessionChange, at: Millis) {
  if (what === 'opened') {
    if (session <= (spans.at(-1)?.session ?? 0)) return spans;
    return remember<SessionSpan>(spans, { session, client, from: at, renewed: at, end: null }, ({ end }) => !!end);
  }
  const place = spans.findIndex((span) => span.session === session && span.end === null);
  if (place < 0) return spans;
  return spans.with(place, {
    ...spans[place]!,
    ...(what === 'renewed' ? { renewed: at } : { end: { at, why: what } }),
  });
}

/** Returns when the leader's timer, for example `ttl:7`, will end the session. */
export function sessionDeadline(world: LockWorld, { leader }: Sessions, session: number): Millis | null {
  return leader === null ? null : dueOf(world, leader.node, `ttl:${session}`);
}

export function sessionOf({ sessions }: Sessions, { id }: GrantRecord): SessionSpan | undefined {
  return sessions.findLast(({ session }) => session === sessionOfPlace(id));
}

export function expiredWithin(span: SessionSpan | undefined, ttl: Millis): boolean {
  return span?.end?.why === 'expired' && span.end.at - span.renewed < ttl * (1 - 2 * MOST_DRIFT);
}
