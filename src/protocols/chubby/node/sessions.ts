/**
 * Sessions on the master (§2.8): their leases, the held KeepAlives, and the events that are delivered in the replies.
 */
import type { Millis, NodeId } from '#model/protocol.ts';
import { changed } from '#protocols/shared/locks/node/claims.ts';
import { holderIn, sessionNamed, type Change } from './database.ts';
import type { EventKind, KeepAlive, SessionId } from './messages.ts';
import { ruleOn } from './notes.ts';
import { numberSetting, BUSY_FROM, longestLease, MARGIN } from './settings.ts';
import type { MasterTurn, Session } from './state.ts';

export function propose(turn: MasterTurn, change: Change): void {
  turn.propose({ ...change, epoch: turn.status.epoch });
}

export function updateSession(turn: MasterTurn, id: SessionId, change: Partial<Session>): void {
  const { sessions } = turn.local;
  turn.update({ sessions: { ...sessions, [id]: { ...sessions[id]!, ...change } } });
}

/** The session's first KeepAlive gets an immediate reply. */
export function adoptSession(turn: MasterTurn, id: SessionId, client: NodeId, lease: Millis): void {
  const until = turn.clock + lease;
  updateSession(turn, id, {
    client,
    until,
    lease: 'due',
    overdue: false,
    reprieved: false,
    held: null,
    latest: 0,
    cached: [],
    events: [],
    eventCount: 0,
    handles: {},
    closed: [],
  });
  turn.setTimer(`session:${id}`, lease);
}

export function forgetSession(turn: MasterTurn, id: SessionId): void {
  const { [id]: _, ...sessions } = turn.local.sessions;
  turn.update({ sessions, calls: turn.local.calls.filter(({ call }) => call.session !== id) });
  turn.cancelTimer(`session:${id}`);
  turn.cancelTimer(`reply:${id}`);
}

export function endSession(turn: MasterTurn, session: SessionId, why: 'expired' | 'operator'): void {
  turn.note('ends-session', { client: turn.local.sessions[session]!.client, session, why });
  updateSession(turn, session, { lease: 'ending', overdue: false, held: null });
  turn.cancelTimer(`session:${session}`);
  turn.cancelTimer(`reply:${session}`);
  propose(turn, { op: 'end', session, why });
}

export function endOverdueSessions(turn: MasterTurn): void {
  for (const [id, { overdue }] of Object.entries(turn.local.sessions)) if (overdue) endSession(turn, id, 'expired');
}

/** Returns null if the session has ended or is being ended. */
export function livingSession(turn: MasterTurn, client: NodeId, id: SessionId): Session | null {
  const session = turn.local.sessions[id];
  if (session !== undefined && session.lease !== 'ending') return session;
  turn.note('session-is-over', { client });
  // An end that has only been proposed may be lost if this master fails.
  if (session === undefined) turn.send(client, { type: 'Expired', session: id });
  return null;
}

export function addEvent(turn: MasterTurn, id: SessionId, file: string | null, kind?: EventKind): void {
  const { events, eventCount } = turn.local.sessions[id]!;
  const number = eventCount + 1;
  updateSession(turn, id, {
    events: [...events, { number, file, ...(kind && { kind }), at: turn.clock }],
    eventCount: number,
  });
}

/**
 * §2.7: invalidates the file in every session that may have cached it, except `writer`, which has dropped its own copy.
 * Returns the clients that have not acknowledged yet.
 */
export function invalidate(turn: MasterTurn, file: string, writer: SessionId | null): readonly NodeId[] {
  for (const [id, { cached }] of Object.entries(turn.local.sessions)) {
    if (!cached.includes(file)) continue;
    updateSession(turn, id, { cached: cached.filter((one) => one !== file) });
    if (id !== writer) addEvent(turn, id, file);
  }
  return Object.values(turn.local.sessions)
    .filter(({ events }) => events.some((event) => event.file === file && event.kind === undefined))
    .map(({ client }) => client);
}

export function onKeepAlive(turn: MasterTurn, client: NodeId, keepAlive: KeepAlive): void {
  const id = keepAlive.session ?? sessionNamed(turn.machine, client, keepAlive.key);
  if (id === null) return propose(turn, { op: 'open', client, keepAlive });
  const session = livingSession(turn, client, id);
  if (session === null) return;
  if (keepAlive.number <= session.latest) return turn.note('old-call', { client });
  const events = session.events.filter(({ number }) => number > keepAlive.heard);
  updateSession(turn, id, { held: { ...keepAlive, arrived: turn.clock }, latest: keepAlive.number, events });
  if (mayWait(turn, turn.local.sessions[id]!)) turn.note('keepalive-held', { client });
}

/**
 * The reply waits until the lease has nearly expired or there is an event, so the master can always reach the client.
 */
function mayWait({ env }: MasterTurn, { lease, events, held }: Session): boolean {
  return ruleOn(env, 'keepalive-waits') && lease === 'running' && events.length === 0 && !held!.urgent;
}

export function answerKeepAlives(turn: MasterTurn): void {
  for (const [id, session] of Object.entries(turn.local.sessions))
    if (session.held !== null && !mayWait(turn, session)) answer(turn, id, session);
}

/** §3: a busy master grants longer leases, which reduces the number of KeepAlives. */
export function usualLease({ env, local }: MasterTurn): Millis {
  return Object.keys(local.sessions).length >= BUSY_FROM ? longestLease(env) : numberSetting(env, 'sessionLease');
}

function answer(turn: MasterTurn, id: SessionId, { client, until, held, events: all }: Session): void {
  const { env, clock, local, machine } = turn;
  const promised = Math.min(until - clock, longestLease(env));
  const lease = ruleOn(env, 'lease-forward-only') ? Math.max(usualLease(turn), promised) : usualLease(turn);
  const { key, number, sent, arrived } = held!;
  const events = all.map(({ at: _, ...event }) => event);
  turn.note('lease-extended', { client, lease, events: events.length, shortened: lease < promised });
  updateSession(turn, id, { until: clock + lease, lease: 'running', overdue: false, held: null });
  turn.setTimer(`session:${id}`, lease);
  turn.setTimer(`reply:${id}`, Math.round(lease * (1 - MARGIN)));
  const holders = Object.values(machine.locks).flatMap((lock) => holderIn(lock, id) ?? []);
  if (holders.length > 0)
    turn.fact(changed(...holders.map(({ grant }) => ({ type: 'renewed', client, id: grant }) as const)));
  const waited = Math.max(0, clock - arrived);
  turn.send(client, {
    type: 'KeepAliveReply',
    epoch: local.epoch!,
    session: id,
    key,
    number,
    sent,
    held: waited,
    lease,
    events,
  });
}
