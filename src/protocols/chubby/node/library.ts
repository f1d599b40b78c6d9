/**
 * The client library (§2.8). It finds the master, always has a KeepAlive in flight, and tracks whether the session is
 * safe, in jeopardy or expired.
 */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { ClientLibrary } from '#protocols/shared/locks/node/client-turn.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import { numberSetting as cycleNumberSetting } from '#protocols/shared/locks/node/settings.ts';
import {
  abandonFileCall,
  beginFileCall,
  currentCall,
  dropFromCache,
  onAnswer,
  onDeadline,
  sendCall,
} from './client-calls.ts';
import { lacks } from './corrections.ts';
import { DIRECTORY } from './files.ts';
import type { Answer, Event, EventKind, KeepAliveReply } from './messages.ts';
import { ruleOn, type NoteParams } from './notes.ts';
import { numberSetting, MARGIN } from './settings.ts';
import { LIBRARY_TIMERS, type ChubbyTypes, type LibraryState, type LibraryTurn } from './state.ts';

const NO_SESSION = {
  session: null,
  jeopardy: false,
  until: 0,
  heard: 0,
  cache: {},
  dropped: [],
  handles: {},
  notified: {},
};

export const library: ClientLibrary<LibraryState, ChubbyTypes['message'], LibraryTurn> = {
  sharedLocks: true,
  initial: () => ({ ...NO_SESSION, master: null, epoch: 0, opened: 1, asked: 0, answered: 0, refused: null }),
  start: onOverdue,
  acquire: sendCall,
  release: (turn, { id }) =>
    turn.library.session === null || turn.library.refused === id ? turn.released() : sendCall(turn),
  files: { begin: beginFileCall, giveUp: onDeadline },
  message(turn, from, message) {
    if (message.type === 'KeepAliveReply') onReply(turn, from, message);
    else if (message.type === 'Expired') {
      if (message.session === turn.library.session) expire(turn, 'told');
    } else if (message.type !== 'Master') onAnswer(turn, message as Answer);
    else if (follow(turn, from, message.epoch)) sendKeepAlive(turn, true);
  },
  timer(turn, kind) {
    if (kind === 'local-lease') enterJeopardy(turn);
    else if (kind === 'grace') expire(turn, 'grace');
    else if (kind === 'overdue') onOverdue(turn);
    else if (kind === 'keep-alive') sendKeepAlive(turn, false);
    else if (currentCall(turn) !== null) {
      seekMaster(turn);
      sendCall(turn);
    }
  },
};

const keyOf = ({ state, library: { opened } }: LibraryTurn) => `${state.boots}/${opened}`;

function seekMaster(turn: LibraryTurn): void {
  turn.note('seeks-master', {});
  turn.sendAll(lockServers(turn.env), { type: 'FindMaster' });
}

/** Switches to this master. Returns false if the client already knows this master or a later one. */
function follow(turn: LibraryTurn, master: NodeId, epoch: number): boolean {
  if (epoch <= turn.library.epoch) return false;
  turn.note('finds-master', { master });
  turn.update({ master, epoch, heard: 0 });
  return true;
}

function onOverdue(turn: LibraryTurn): void {
  seekMaster(turn);
  sendKeepAlive(turn, true);
}

/** `expected` is the time after which the reply is overdue. */
function sendKeepAlive(
  turn: LibraryTurn,
  urgent: boolean,
  expected = cycleNumberSetting(turn.env, 'retryAfter'),
): void {
  const { master, epoch, session, asked, heard } = turn.library;
  turn.setTimer('overdue', expected);
  if (master === null) return;
  const number = asked + 1;
  turn.update({ asked: number });
  // §2.9: any other handle is recreated when it is used.
  const handles = Object.values(turn.library.handles).filter(
    (one) => one.epoch < epoch && (one.ephemeral || one.events),
  );
  turn.send(master, {
    type: 'KeepAlive',
    epoch,
    session,
    key: keyOf(turn),
    number,
    sent: turn.clock,
    heard,
    urgent,
    ...(handles.length > 0 && { handles }),
  });
}

/**
 * The client cannot know how long the reply was in flight, so it counts from its own KeepAlive. It also allows for the
 * master's clock running faster.
 */
function localLease({ env, clock }: LibraryTurn, { lease, held, sent }: KeepAliveReply): Millis {
  if (!ruleOn(env, 'client-lease-shorter')) return lease;
  const bound = numberSetting(env, 'clockBound');
  return Math.floor(Math.min(lease / bound, (held + lease) / bound - (clock - sent)));
}

function onReply(turn: LibraryTurn, from: NodeId, reply: KeepAliveReply): void {
  const { session, epoch, answered, asked, jeopardy } = turn.library;
  const isOwn = reply.key === keyOf(turn) && (session ?? reply.session) === reply.session;
  if (!isOwn || reply.epoch < epoch || reply.number <= answered) return;
  follow(turn, from, reply.epoch);
  turn.update({ answered: reply.number });
  const left = localLease(turn, reply);
  turn.note('local-lease', { lease: reply.lease, left });
  if (left <= 0 && session === null) return;
  for (const event of reply.events) if (event.number > turn.library.heard) onEvent(turn, event);
  if (left <= 0) return acknowledge(turn, reply);
  turn.update({ session: reply.session, jeopardy: false, until: turn.clock + left });
  turn.setTimer('local-lease', left);
  if (jeopardy) {
    turn.note('safe-again', {});
    turn.cancelTimer('grace');
    turn.doubts(false);
  }
  // Otherwise a later KeepAlive is already in flight.
  if (reply.number === asked) renew(turn, reply, left);
  sendCall(turn);
}

/** A reply whose lease has already ended renews nothing, but a write may be waiting for its events to be acknowledged. */
function acknowledge(turn: LibraryTurn, { number, events }: KeepAliveReply): void {
  if (events.length === 0 || lacks(turn.env, 'acknowledge-without-lease')) return;
  if (number === turn.library.asked) sendKeepAlive(turn, true);
}

function onEvent(turn: LibraryTurn, { number, file, kind }: Event): void {
  turn.update({ heard: number });
  if (kind !== undefined) return tell(turn, kind.startsWith('child-') ? DIRECTORY : file!, kind, file!);
  const { cache, dropped } = turn.library;
  turn.note('cache-invalidated', { file });
  dropFromCache(turn, file);
  turn.update({ dropped: [...dropped, ...Object.keys(cache).filter((one) => !(one in turn.library.cache))] });
  if (file === null) tellAll(turn, 'master-failed-over');
}

/** §2.5: the library passes an event on to the application. */
function tell(turn: LibraryTurn, handle: string, kind: EventKind, file: string): void {
  turn.note('event-received', { kind, file });
  if (handle in turn.library.handles) turn.update({ notified: { ...turn.library.notified, [handle]: { kind, file } } });
}

function tellAll(turn: LibraryTurn, kind: EventKind): void {
  for (const { file, events } of Object.values(turn.library.handles)) if (events) tell(turn, file, kind, file);
}

/** If the master does not hold KeepAlives, they are sent at intervals. Only acknowledgements are sent immediately. */
function renew(turn: LibraryTurn, { events }: KeepAliveReply, left: Millis): void {
  if (ruleOn(turn.env, 'keepalive-waits')) return sendKeepAlive(turn, false, Math.ceil(left * (1 - MARGIN / 2)));
  if (events.length > 0) return sendKeepAlive(turn, false);
  turn.cancelTimer('overdue');
  turn.setTimer('keep-alive', Math.ceil(left / 2));
}

/**
 * The master may have ended the session or may have failed, so the client stops using its locks and cache but does not
 * give them up yet.
 */
function enterJeopardy(turn: LibraryTurn): void {
  if (!ruleOn(turn.env, 'jeopardy')) return turn.note('ignores-lease-end', {});
  const grace = numberSetting(turn.env, 'grace');
  turn.note('in-jeopardy', { grace });
  turn.update({ jeopardy: true, cache: {} });
  turn.doubts(true);
  turn.setTimer('grace', grace);
}

/** Fails everything that belonged to the session. The application continues with a new session. */
function expire(turn: LibraryTurn, why: NoteParams['session-expired']['why']): void {
  turn.note('session-expired', { why });
  tellAll(turn, 'handle-invalid');
  turn.update({ ...NO_SESSION, opened: turn.library.opened + 1 });
  for (const timer of LIBRARY_TIMERS) turn.cancelTimer(timer);
  turn.lost();
  turn.failed();
  turn.released();
  if (turn.state.current?.phase === 'calling') abandonFileCall(turn, 'expired');
  sendKeepAlive(turn, true);
}
