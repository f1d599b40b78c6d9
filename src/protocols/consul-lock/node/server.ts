/**
 * The part of a Consul server outside its log. The leader times sessions and holds blocking reads, and every server
 * times lock-delays.
 */
import type { NodeId } from '#model/protocol.ts';
import { answerTo, forwards, unwrap, type Origin } from '#protocols/shared/locks/node/forwarding.ts';
import type { Called, CallNotes } from '#protocols/shared/locks/node/leader-client.ts';
import type { OperatorNotes } from '#protocols/shared/locks/node/notes.ts';
import {
  answerFrom,
  beginRound,
  changeOwnCopy,
  claimRenewal,
  endSessions,
  isAnswered,
  omit,
  serves,
  sessionOpenedBy,
  sessionsIn,
  type SessionEnd,
  proposeFor,
} from '#protocols/shared/locks/node/raft-leader.ts';
import { replicatedServer, type ReplicaRules, type ReplicaTurn } from '#protocols/shared/locks/node/replicated.ts';
import { lacks } from './corrections.ts';
import { ruleOn, type NoteParams } from './notes.ts';
import {
  numberSetting,
  FAILS_AFTER,
  PROBE_EVERY,
  booleanSetting,
  readsFail,
  TTL_MULTIPLIER,
  mostFailedReads,
} from './settings.ts';
import {
  grantOf,
  SERVER_TIMERS,
  type Answer,
  type Command,
  type Key,
  type Memory,
  type Message,
  type OpenRead,
  type ServerTimer,
  type Store,
} from './state.ts';
import { consulLog, hasDelay, heldBy, keyOf, type Event } from './store.ts';

type Turn = ReplicaTurn<Store, Memory, Message, NoteParams & CallNotes & OperatorNotes, ServerTimer>;

const destruction = (session: number, why: SessionEnd): Command => ({ type: 'SessionDestroy', session, why });
const lifeOf = ({ env }: Turn) => TTL_MULTIPLIER * numberSetting(env, 'ttl');

/** How many locks or reads are handled together, which keeps a step within `LIMITS.effects`. */
const BATCH = 32;

const batchSize = ({ env }: Turn): number => (lacks(env, 'consul-delays-in-batches') ? Infinity : BATCH);

const rules: ReplicaRules<Memory, Message, Event, Turn> = {
  timers: [...SERVER_TIMERS, 'backlog'],
  initial: () => ({ delays: {}, backlog: [], ending: [], blocked: {}, confirming: {}, forwarded: {} }),
  message(turn, from, message) {
    if (message.type === 'Connect') return;
    if (message.type === 'Relayed') forgetForwarded(turn, message.client, message.answer as Called<Answer>);
    const asked = unwrap(turn, from, message);
    if (asked?.type === 'KeyRead' && asked.via === undefined) rememberForwarded(turn, asked);
    if (asked?.type === 'ProbeAck') return onProbeAck(turn, from);
    if (asked === null || asked.type === 'Probe' || !serves(turn, asked)) return;
    if (asked.type === 'SessionRenew') renew(turn, asked);
    else if (asked.type === 'SessionCreate') createOnce(turn, asked);
    else if (asked.type === 'KeyRead') read(turn, asked);
    else if (asked.type !== 'Acquire' || !refusesForDelay(turn, asked)) proposeFor(turn, asked.client, asked);
  },
  timer(turn, kind, about) {
    if (kind === 'probe') probe(turn);
    else if (kind === 'delay') endDelay(turn, about);
    else if (kind === 'backlog') resumeBacklog(turn);
    else if (kind === 'block') answerRead(turn, about, keyOf(turn.machine, turn.local.blocked[about]!.lock));
    else expire(turn, Number(about), kind === 'health');
  },
  operator(turn, command) {
    if (command.op === 'promote') turn.note('nothing-to-promote', {});
    else if (command.op === 'end-session')
      endSessions(turn, turn.machine.sessions, command.client, (session) => destruction(session, 'operator'));
    else if (!turn.status.ready) turn.note('operator-needs-leader', { leader: turn.status.leader });
    else
      turn.propose({
        type: 'Deregister',
        client: command.client,
        what: command.op === 'remove-node' ? 'node' : 'check',
      });
  },
  applied(turn, entry) {
    answerFrom(turn, entry);
    let room = turn.local.backlog.length > 0 ? 0 : batchSize(turn);
    for (const event of entry.events) {
      if (event.type === 'key' && event.invalidated && room <= 0) postpone(turn, event.lock);
      else follow(turn, event);
      if (event.type === 'key') room -= 1;
    }
  },
  overheard: answerConfirmed,
  disconnected(turn, peer) {
    const reads = Object.entries(turn.local.forwarded);
    const broken = reads.filter(([, { leader }]) => leader === peer);
    if (broken.length === 0) return;
    turn.update({ forwarded: Object.fromEntries(reads.filter(([, { leader }]) => leader !== peer)) });
    for (const [, { request }] of broken.slice(0, mostFailedReads(turn.env))) failRead(turn, request, peer);
  },
  changed(turn, before) {
    if (turn.status.ready) takeOver(turn);
    else if (before.ready) stepDown(turn);
  },
};

export const server = replicatedServer(consulLog, rules);

function follow(turn: Turn, event: Event): void {
  if (event.type === 'refused') turn.note('entry-refused', { client: event.client, lock: event.lock });
  else if (event.type === 'key') {
    if (event.invalidated && hasDelay(turn.env)) beginDelay(turn, event.lock);
    wakeReaders(turn, event.lock, event.key);
  } else if (event.type === 'session' && turn.status.ready) {
    if (event.what === 'opened') return startTimers(turn, event.session);
    stopTimers(turn, event.session);
    turn.update({ ending: turn.local.ending.filter((session) => session !== event.session) });
  }
}

/** The lock-delay applies at once, although its timer starts later. */
function postpone(turn: Turn, lock: string): void {
  const { backlog, delays } = turn.local;
  if (backlog.length === 0) turn.setTimer('backlog', 0);
  turn.update({ backlog: [...backlog, lock] });
  if (hasDelay(turn.env))
    turn.update({ delays: { ...delays, [lock]: turn.clock + numberSetting(turn.env, 'lockDelay') } });
}

function resumeBacklog(turn: Turn): void {
  const { backlog } = turn.local;
  turn.update({ backlog: backlog.slice(BATCH) });
  if (backlog.length > BATCH) turn.setTimer('backlog', 0);
  for (const lock of backlog.slice(0, BATCH))
    follow(turn, { type: 'key', lock, key: keyOf(turn.machine, lock), invalidated: true });
}

function createOnce(turn: Turn, asked: Extract<Command, { readonly type: 'SessionCreate' }>): void {
  const session = sessionOpenedBy(turn.machine.sessions, asked);
  if (session === undefined || turn.local.ending.includes(session)) proposeFor(turn, asked.client, asked);
  else renew(turn, { ...asked, session });
}

function startTimers(turn: Turn, session: number): void {
  turn.setTimer(`ttl:${session}`, lifeOf(turn));
  if (booleanSetting(turn.env, 'nodeCheck')) turn.setTimer(`health:${session}`, FAILS_AFTER);
}

function stopTimers(turn: Turn, session: number): void {
  turn.cancelTimer(`ttl:${session}`);
  turn.cancelTimer(`health:${session}`);
}

/** Renewals are not in the log, so a new leader resets every session's TTL. */
function takeOver(turn: Turn): void {
  const sessions = sessionsIn(turn.machine.sessions);
  if (sessions.length > 0) turn.note('sessions-taken-over', { sessions: sessions.length, millis: lifeOf(turn) });
  for (const session of sessions) startTimers(turn, session);
  if (booleanSetting(turn.env, 'nodeCheck')) probe(turn);
}

function stepDown(turn: Turn): void {
  for (const session of sessionsIn(turn.machine.sessions)) stopTimers(turn, session);
  const most = mostFailedReads(turn.env);
  const blocked = Object.entries(turn.local.blocked);
  for (const [reader, open] of blocked.slice(0, most)) {
    turn.cancelTimer(`block:${reader}`);
    abandonRead(turn, open);
  }
  for (const { request } of Object.values(turn.local.confirming).slice(0, most)) abandonRead(turn, request);
  turn.cancelTimer('probe');
  turn.update({ ending: [], blocked: Object.fromEntries(blocked.slice(most)), confirming: {} });
}

/** A server that is no longer the leader cannot serve a consistent read. It forwards any other read. */
function abandonRead(turn: Turn, request: OpenRead): void {
  if (request.consistent && readsFail(turn.env)) failRead(turn, request, null);
  else serves(turn, request);
}

/** `leader`: the server to which the read was forwarded, or null if this server was the leader. */
function failRead(turn: Turn, request: OpenRead, leader: NodeId | null): void {
  turn.note('fails-read', { client: request.client, lock: request.lock, leader });
  answerTo(turn, request, { type: 'ReadFailed', call: request.call });
}

/** While a forwarded read blocks, the follower holds a connection to the leader and notices its crash. */
function rememberForwarded(turn: Turn, request: OpenRead): void {
  const {
    env,
    status: { leader },
  } = turn;
  if (!readsFail(env) || !forwards(env)) return;
  const reader = `${request.client}/${request.lock}`;
  if (request.call < (turn.local.forwarded[reader]?.request.call ?? 0)) return;
  const others = omit(turn.local.forwarded, reader);
  const blocksAtLeader = request.seen !== null && leader !== null && leader !== env.self;
  turn.update({ forwarded: blocksAtLeader ? { ...others, [reader]: { request, leader } } : others });
}

function forgetForwarded(turn: Turn, client: NodeId, { call }: Called<Answer>): void {
  for (const [reader, { request }] of Object.entries(turn.local.forwarded))
    if (request.client === client && request.call === call)
      turn.update({ forwarded: omit(turn.local.forwarded, reader) });
}

/** Consul does not check whether the session is being invalidated. Such a renewal succeeds but has no effect. */
function renew(turn: Turn, asked: Called<{ readonly session: number }> & Origin): void {
  const { client, session, call } = asked;
  const exists = session in turn.machine.sessions;
  const ending = turn.local.ending.includes(session);
  if (!exists) turn.note('session-not-found', { session, client });
  else turn.note('session-renewed', { session, client, millis: ending ? null : lifeOf(turn) });
  if (exists && !ending) {
    const grants = heldBy(turn.machine, session).map(([lock, key]) => grantOf(lock, key));
    claimRenewal(turn, session, client, grants);
    turn.setTimer(`ttl:${session}`, lifeOf(turn));
  }
  answerTo(turn, asked, { type: 'Session', call, session, ttl: exists ? numberSetting(turn.env, 'ttl') : 0 });
}

function expire(turn: Turn, session: number, failed: boolean): void {
  const client = turn.machine.sessions[session]?.client;
  if (client === undefined || !turn.status.ready) return;
  turn.note('session-ran-out', { session, client, failed, millis: failed ? FAILS_AFTER : lifeOf(turn) });
  stopTimers(turn, session);
  turn.update({ ending: [...turn.local.ending, session] });
  turn.propose(destruction(session, failed ? 'failed' : 'expired'));
}

/** In real Consul, the agents probe each other and the result reaches the leader by gossip. */
function probe(turn: Turn): void {
  const clients = new Set(Object.values(turn.machine.sessions).map(({ client }) => client));
  turn.sendAll([...clients], { type: 'Probe' });
  turn.setTimer('probe', PROBE_EVERY);
}

function onProbeAck(turn: Turn, client: NodeId): void {
  const { sessions } = turn.machine;
  for (const session of turn.status.ready ? sessionsIn(sessions) : [])
    if (sessions[session]!.client === client && !turn.local.ending.includes(session))
      turn.setTimer(`health:${session}`, FAILS_AFTER);
}

/** Runs on every server, and again when the entry is replayed after a restart. Snapshots do not include the delay. */
function beginDelay(turn: Turn, lock: string): void {
  const millis = numberSetting(turn.env, 'lockDelay');
  turn.note('delay-begins', { lock, millis });
  turn.update({ delays: { ...turn.local.delays, [lock]: turn.clock + millis } });
  turn.setTimer(`delay:${lock}`, millis);
}

function endDelay(turn: Turn, lock: string): void {
  const { machine, local } = turn;
  // The timer is left from an earlier delay of the same lock.
  if (local.backlog.includes(lock)) return;
  turn.update({ delays: omit(local.delays, lock) });
  if (machine.closed.includes(lock))
    changeOwnCopy(turn, { ...machine, closed: machine.closed.filter((one) => one !== lock) });
}

/**
 * The check happens before logging, because the servers' delays end at different times and all must apply an entry in
 * the same way.
 */
function refusesForDelay(turn: Turn, asked: Called<{ readonly lock: string }> & Origin): boolean {
  const { client, lock, call } = asked;
  const { delays } = turn.local;
  const isRunning =
    Object.hasOwn(delays, lock) && (!booleanSetting(turn.env, 'wallClockDelay') || delays[lock]! > turn.clock);
  if (!isRunning || !ruleOn(turn.env, 'delay-at-the-leader')) return false;
  turn.note('delay-refuses', { client, lock });
  answerTo(turn, asked, { type: 'AcquireResult', call, acquired: false, key: keyOf(turn.machine, lock) });
  return true;
}

/** A client that has switched to another server gets its response through that server. */
function isRepeated({ call, via }: OpenRead, known: OpenRead | undefined): boolean {
  return known !== undefined && (call < known.call || (call === known.call && via === known.via));
}

function read(turn: Turn, request: OpenRead): void {
  const { client, lock, seen } = request;
  const [key, reader] = [keyOf(turn.machine, lock), `${client}/${lock}`];
  if (isRepeated(request, turn.local.confirming[reader]?.request)) return;
  if (seen === null || key.modifyIndex > seen.modifyIndex) return answer(turn, reader, request, key);
  if (isRepeated(request, turn.local.blocked[reader])) return;
  turn.update({ blocked: { ...turn.local.blocked, [reader]: request } });
  turn.setTimer(`block:${reader}`, numberSetting(turn.env, 'blockFor'));
}

/** There is no queue, so all blocked readers get a response. */
function wakeReaders(turn: Turn, lock: string, key: Key): void {
  const readers = Object.entries(turn.local.blocked).filter(
    ([, open]) => open.lock === lock && open.seen!.modifyIndex < key.modifyIndex,
  );
  if (readers.length > 0) turn.note('readers-woken', { lock, clients: readers.map(([, { client }]) => client) });
  for (const [reader] of readers) answerRead(turn, reader, key);
}

function answerRead(turn: Turn, reader: string, key: Key): void {
  const request = turn.local.blocked[reader]!;
  turn.update({ blocked: omit(turn.local.blocked, reader) });
  turn.cancelTimer(`block:${reader}`);
  answer(turn, reader, request, key);
}

function answer(turn: Turn, reader: string, request: OpenRead, key: Key): void {
  const { client, lock, call, consistent } = request;
  if (!consistent) return answerTo(turn, request, { type: 'KeyValue', call, key });
  // A deposed leader may apply entries in the step in which it steps down, and then cannot send a heartbeat round.
  if (!serves(turn, request)) return;
  turn.note('confirms-read', { client, lock });
  turn.update({ confirming: { ...turn.local.confirming, [reader]: { request, round: beginRound(turn) } } });
  answerConfirmed(turn);
}

/** Reads beyond one batch are answered after the next Raft message. */
function answerConfirmed(turn: Turn): void {
  const confirmed = Object.entries(turn.local.confirming).filter(([, { round }]) => isAnswered(turn, round));
  for (const [reader, { request }] of confirmed.slice(0, batchSize(turn))) {
    const { client, lock, call } = request;
    turn.note('answers-read', { client, lock });
    turn.update({ confirming: omit(turn.local.confirming, reader) });
    answerTo(turn, request, { type: 'KeyValue', call, key: keyOf(turn.machine, lock) });
  }
}
