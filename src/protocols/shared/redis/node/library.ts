/**
 * The client library. It sets a key to a unique value, relies on it for the rest of the TTL, and extends it. The
 * single-master lock is the Redlock algorithm with just one server.
 */
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import type { ClientLibrary, ClientTurn } from '#protocols/shared/locks/node/client-turn.ts';
import { lockServers, nextServer } from '#protocols/shared/locks/node/cluster.ts';
import { lacks } from './corrections.ts';
import { ruleOn, type Failure, type LibraryNotes } from './notes.ts';
import { numberSetting, asksInTurn, driftOf, retryRange } from './settings.ts';
import {
  majorityOf,
  type LibraryState,
  type LibraryTimer,
  type RedisMessage,
  type Reply,
  type Round,
} from './state.ts';

type Turn = ClientTurn<LibraryState, RedisMessage, LibraryNotes, LibraryTimer>;

export function redisLibrary(asks: 'master' | 'all'): ClientLibrary<LibraryState, RedisMessage, Turn> {
  return {
    sharedLocks: false,
    initial: (env) => ({ master: asks === 'all' ? null : lockServers(env)[0]!, rounds: {}, sentRounds: 0, tries: 0 }),
    acquire(turn, _attempt, to) {
      const named = asks === 'master' && to !== null && lockServers(turn.env).includes(to);
      turn.update({ tries: 0, ...(named && { master: to }) });
      tryLock(turn);
    },
    // The client does not wait for the replies, because any remaining key expires with its TTL.
    release(turn, { lock }, grant) {
      const name = grant?.id ?? turn.library.rounds[lock]?.grant;
      stopHolding(turn, lock);
      turn.cancelTimer('retry');
      if (name !== undefined) unlock(turn, lock, name);
      turn.released();
    },
    message(turn, from, message) {
      if (message.type === 'Reply') onReply(turn, from, message);
    },
    timer(turn, kind, lock) {
      if (kind === 'retry') tryLock(turn);
      else if (kind === 'extend') extend(turn, lock);
      else if (kind === 'validity') onValidityOver(turn, lock);
      else if (asksInTurn(turn.env)) askNext(turn, lock, turn.library.rounds[lock]!, null);
      else onFailure(turn, lock, turn.library.rounds[lock]!, 'timeout', null);
    },
  };
}

const serversOf = ({ env, library: { master } }: Turn) => (master === null ? lockServers(env) : [master]);

/** Nodes cannot generate random strings, so the attempt's ID serves as the unique value. */
const valueOf = (env: Env, grant: string) => (ruleOn(env, 'random-value') ? grant : 'locked');

function tryLock(turn: Turn): void {
  const { id, lock } = turn.wanted!;
  const tries = turn.library.tries + 1;
  const grant = `${id}/${tries}`;
  turn.update({ tries });
  const { env, clock } = turn;
  turn.note('try-begins', {
    lock,
    value: valueOf(env, grant),
    servers: serversOf(turn),
    clock,
    inTurn: asksInTurn(env),
  });
  beginRound(turn, 'Set', lock, grant);
}

function extend(turn: Turn, lock: string): void {
  beginRound(turn, 'Extend', lock, turn.state.beliefs[lock]!.grant.id);
}

function beginRound(turn: Turn, of: Round['of'], lock: string, grant: string): void {
  const { env, clock, library } = turn;
  const number = library.sentRounds + 1;
  const round = { of, number, grant, sent: clock, agreed: 0, refused: 0 };
  const servers = serversOf(turn);
  turn.update({ sentRounds: number });
  if (asksInTurn(env)) ask(turn, lock, { ...round, awaited: servers[0]! }, servers.slice(0, 1));
  else ask(turn, lock, round, servers);
}

function ask(turn: Turn, lock: string, round: Round, servers: readonly NodeId[]): void {
  const { env, library } = turn;
  const { of, grant, number } = round;
  const command = { type: of, lock, grant, round: number, value: valueOf(env, grant), ttl: numberSetting(env, 'ttl') };
  const withoutExpiry = of === 'Set' && !ruleOn(env, 'expiry-with-set');
  turn.update({ rounds: { ...library.rounds, [lock]: round } });
  turn.sendAll(servers, withoutExpiry ? { ...command, type: of, ttl: null } : command);
  turn.setTimer(`answers:${lock}`, numberSetting(env, 'answerTimeout'));
}

/**
 * In sequential mode each master has its own timeout, and all are tried before the client decides. `done` is null if
 * there was no reply.
 */
function askNext(turn: Turn, lock: string, round: Round, done: boolean | null): void {
  const last = round.awaited!;
  const servers = serversOf(turn);
  const next = servers[servers.indexOf(last) + 1];
  if (next !== undefined) {
    turn.note('asks-next', { lock, last, done, next });
    ask(turn, lock, { ...round, awaited: next }, [next]);
  } else if (round.agreed >= needed(turn, round)) onEnoughAgreed(turn, lock, round);
  else onFailure(turn, lock, round, isRefused(turn, round) ? 'refused' : 'timeout', null);
}

function endRound(turn: Turn, lock: string): void {
  const { [lock]: round, ...rounds } = turn.library.rounds;
  if (round === undefined) return;
  turn.update({ rounds });
  turn.cancelTimer(`answers:${lock}`);
}

function unlock(turn: Turn, lock: string, grant: string): void {
  turn.sendAll(serversOf(turn), { type: 'Unlock', lock, grant, round: 0, value: valueOf(turn.env, grant) });
}

/** How many servers must agree. */
function needed(turn: Turn, { of }: Round): number {
  const { length } = serversOf(turn);
  if (of === 'Extend') return ruleOn(turn.env, 'extend-on-majority') ? majorityOf(length) : 1;
  return neededToSet(turn.env, length);
}

export function neededToSet(env: Env, masters: number): number {
  return ruleOn(env, 'majority') ? majorityOf(masters) : Math.max(1, majorityOf(masters) - 1);
}

const isRefused = (turn: Turn, round: Round) => serversOf(turn).length - round.refused < needed(turn, round);

function onReply(turn: Turn, from: NodeId, { lock, grant, round: number, done, master }: Reply): void {
  const open = turn.library.rounds[lock];
  if (open?.number !== number || open.grant !== grant || (open.awaited ?? from) !== from) return;
  if (master !== null) return onFailure(turn, lock, open, 'replica', master);
  if (turn.library.searched !== undefined) turn.update({ searched: {} });
  const round = { ...open, agreed: open.agreed + Number(done), refused: open.refused + Number(!done) };
  if (round.awaited !== undefined) askNext(turn, lock, round, done);
  else if (round.agreed >= needed(turn, round)) onEnoughAgreed(turn, lock, round);
  else if (isRefused(turn, round)) onFailure(turn, lock, round, 'refused', null);
  else turn.update({ rounds: { ...turn.library.rounds, [lock]: round } });
}

const elapsedIn = ({ clock }: Turn, { sent }: Round): Millis => Math.max(0, clock - sent);

/**
 * The clock is read after the replies, so anything that delayed them, including a pause, shortens the validity time.
 */
function onEnoughAgreed(turn: Turn, lock: string, round: Round): void {
  const { env } = turn;
  const { grant, agreed } = round;
  const elapsed = ruleOn(env, 'second-clock-look') ? elapsedIn(turn, round) : null;
  const drift = driftOf(env);
  const validity = numberSetting(env, 'ttl') - (elapsed ?? 0) - drift;
  if (validity <= 0) return onFailure(turn, lock, round, 'late', null);
  const params = { lock, agreed, of: serversOf(turn).length, elapsed, drift, validity };
  endRound(turn, lock);
  turn.setTimer(`validity:${lock}`, validity);
  if (round.of === 'Extend') turn.note('lock-extended', params);
  else {
    turn.note('try-succeeds', { ...params, grant });
    turn.acquired({ id: grant, token: null, timer: `validity:${lock}` });
  }
  if (round.of === 'Extend' || ruleOn(env, 'expiry-with-set')) return extendLater(turn, lock);
  turn.note('expiry-follows', { lock });
  extend(turn, lock);
}

function extendLater(turn: Turn, lock: string): void {
  const every = numberSetting(turn.env, 'extendEvery');
  if (every > 0) turn.setTimer(`extend:${lock}`, every);
}

/**
 * `named` is the master that a replica redirected to. A client that finds no master tries the next server immediately.
 */
function onFailure(turn: Turn, lock: string, round: Round, why: Failure, named: NodeId | null): void {
  const { master } = turn.library;
  const count = { lock, why, agreed: round.agreed, of: serversOf(turn).length };
  endRound(turn, lock);
  if (round.of === 'Extend') turn.note('extension-fails', count);
  else {
    turn.note('try-fails', { ...count, grant: round.grant, elapsed: elapsedIn(turn, round) });
    if (round.refused > 0) turn.waits();
    // A single master that has refused has set nothing.
    if (master === null || why === 'timeout' || why === 'late') clearTry(turn, lock, round);
  }
  const seeks = master !== null && (why === 'timeout' || why === 'replica') && seekMaster(turn, why, named);
  if (round.of === 'Set') return seeks ? tryLock(turn) : retryLater(turn, lock);
  if (why === 'refused') lose(turn, lock);
  else if (seeks && turn.env.config['retryExtensions'] === true) extend(turn, lock);
  else extendLater(turn, lock);
}

/**
 * Turns to a server that has not failed in this search, because a replica may name a master that has been replaced.
 * Returns false if all servers are replicas, so that the client should pause.
 */
function seekMaster(turn: Turn, why: 'timeout' | 'replica', named: NodeId | null): boolean {
  const { env, library } = turn;
  const preferred = named ?? nextServer(env, library.master!);
  turn.update({ master: preferred });
  if (lacks(env, 'seek-master-everywhere')) return true;
  const searched = { ...library.searched, [library.master!]: why };
  const untried = [preferred, ...lockServers(env)].find((server) => searched[server] === undefined);
  turn.update(untried === undefined ? { searched: {} } : { master: untried, searched });
  return untried !== undefined || Object.values(searched).includes('timeout');
}

/** Also unlocks on servers that did not reply, because they may have set the key anyway. */
function clearTry(turn: Turn, lock: string, { grant }: Round): void {
  const unlocks = ruleOn(turn.env, 'unlock-everywhere');
  turn.note('clears-try', { lock, unlocks });
  if (unlocks) unlock(turn, lock, grant);
}

/** After a split vote, the clients must not retry at the same time. */
function retryLater(turn: Turn, lock: string): void {
  const delay = numberSetting(turn.env, 'retryDelay');
  const [min, max] = ruleOn(turn.env, 'random-retry') ? retryRange(turn.env) : [delay, delay];
  turn.note('retries-later', { lock, min, max });
  turn.setTimer('retry', min, max);
}

function onValidityOver(turn: Turn, lock: string): void {
  const stops = ruleOn(turn.env, 'work-within-validity');
  turn.note('validity-over', { lock, stops });
  if (stops) lose(turn, lock);
}

function lose(turn: Turn, lock: string): void {
  stopHolding(turn, lock);
  turn.lost(lock);
}

function stopHolding(turn: Turn, lock: string): void {
  endRound(turn, lock);
  turn.cancelTimer(`extend:${lock}`);
  turn.cancelTimer(`validity:${lock}`);
}
