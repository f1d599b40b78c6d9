/**
 * Consul's lock client. It reads the key until no session holds it, acquires it, and then monitors it while it holds
 * the lock.
 */
import type { NodeId } from '#model/protocol.ts';
import type { ClientTurn } from '#protocols/shared/locks/node/client-turn.ts';
import { call, dropCall, isInSession, leaderLibrary, type Calls } from '#protocols/shared/locks/node/leader-client.ts';
import { ruleOn, type NoteParams } from './notes.ts';
import { numberSetting, booleanSetting, readsFail, mostFailedReads } from './settings.ts';
import { grantOf, tokenOf, type Answer, type Key, type KeyRead, type Message, type Request } from './state.ts';

type Turn = ClientTurn<Calls<Request>, Message, NoteParams, 'acquire'>;

const recipe = leaderLibrary<Request, Answer, Turn>({
  open: { type: 'SessionCreate' },
  renew: (session) => ({ type: 'SessionRenew', session }),
  renewalsPerTtl: 2,
  connects: readsFail,
  leavesSilentServer: () => true,
  sessionTimeout: ({ env }, ttl) => (booleanSetting(env, 'renewalDeadline') ? ttl : null),
  acquire(turn, { lock }) {
    // This attempt takes over the key, or releases it when it ends.
    if (turn.library.calls[`key-${lock}`]?.request.type === 'Release') dropCall(turn, `key-${lock}`);
    read(turn, 'lock', lock, null);
  },
  release(turn, { lock }, session) {
    turn.cancelTimer('acquire');
    dropCall(turn, `key-${lock}`);
    return { type: 'Release', lock, session };
  },
  answered(turn, request, answer, purpose) {
    if (answer.type === 'AcquireResult') onAcquireResult(turn, turn.wanted!.lock, answer.acquired, answer.key);
    else if (answer.type === 'ReadFailed' && request.type === 'KeyRead') onReadFailed(turn, purpose, request);
    else if (answer.type === 'KeyValue' && request.type === 'KeyRead')
      (purpose === 'lock' ? onWantedKey : onOwnKey)(turn, request.lock, request.seen, answer.key);
  },
  timer: (turn) => read(turn, 'lock', turn.wanted!.lock, null),
});

/** The client's node also runs the agent that answers probes. */
export const library = {
  ...recipe,
  message(turn: Turn, from: NodeId, message: { readonly type: string }) {
    if (message.type === 'Probe') turn.send(from, { type: 'ProbeAck' });
    // A server that the client has left may still report the failure of a read that it has since repeated elsewhere.
    else if (message.type !== 'ReadFailed' || from === turn.library.server) recipe.message(turn, from, message);
  },
  disconnected(turn: Turn, peer: NodeId) {
    if (peer !== turn.library.server) return;
    recipe.disconnected!(turn, peer);
    let room = mostFailedReads(turn.env);
    for (const [purpose, { request, blocks }] of Object.entries(turn.library.calls)) {
      if (request.type !== 'KeyRead' || blocks === 0 || room === 0) continue;
      room -= 1;
      dropCall(turn, purpose);
      onReadFailed(turn, purpose, request);
    }
  },
};

function read(turn: Turn, purpose: string, lock: string, seen: Key | null, failures = 0): void {
  const blocks = seen === null ? 0 : numberSetting(turn.env, 'blockFor');
  const consistent = purpose !== 'lock' && booleanSetting(turn.env, 'consistentReads');
  const options = { ...(consistent && { consistent }), ...(failures > 0 && { failures }) };
  call<Request>(turn, purpose, { type: 'KeyRead', lock, seen, ...options }, blocks);
}

/**
 * A failed read ends a waiter's attempt. A holder retries as often as `monitorRetries` allows, then gives up the lock.
 */
function onReadFailed(turn: Turn, purpose: string, { lock, seen, failures = 0 }: KeyRead): void {
  if (purpose === 'lock') {
    turn.note('read-fails', { lock, next: 'stop-waiting' });
    return turn.failed();
  }
  if (turn.state.beliefs[lock] === undefined) return;
  const retries = failures < numberSetting(turn.env, 'monitorRetries');
  turn.note('read-fails', { lock, next: retries ? 'retry' : 'give-up' });
  if (retries) read(turn, purpose, lock, seen, failures + 1);
  else giveUpLock(turn, lock);
}

/** The session is still alive and holds the key, so an application that stops must also unlock. */
function giveUpLock(turn: Turn, lock: string): void {
  const { current } = turn.state;
  const cycleUnlocks =
    current?.attempt.lock === lock &&
    current.attempt.id === `${turn.env.self}.${current.seq}` &&
    current.command.op === 'cycle';
  turn.lost(lock);
  if (cycleUnlocks || turn.state.beliefs[lock] !== undefined) return;
  call<Request>(turn, `key-${lock}`, { type: 'Release', lock, session: turn.library.askedIn[lock]! });
}

function onWantedKey(turn: Turn, lock: string, seen: Key | null, key: Key): void {
  const session = turn.library.askedIn[lock]!;
  if (seen !== null && key.modifyIndex > seen.modifyIndex) turn.woke(grantOf(lock, seen));
  if (!isInSession(turn, lock)) turn.failed();
  else if (key.session !== null && key.session !== session) waitForChange(turn, lock, key);
  else call<Request>(turn, 'lock', { type: 'Acquire', lock, session, ...turn.keyValue });
}

function waitForChange(turn: Turn, lock: string, key: Key): void {
  turn.waits();
  turn.note('waits-for-change', { lock, session: key.session! });
  read(turn, 'lock', lock, key);
}

function onAcquireResult(turn: Turn, lock: string, acquired: boolean, key: Key | null): void {
  const { env, library: calls } = turn;
  if (key === null || !isInSession(turn, lock)) return turn.failed();
  if (acquired) {
    const timer = booleanSetting(env, 'renewalDeadline') ? 'session' : null;
    turn.acquired({ id: grantOf(lock, key), token: tokenOf(env, key), timer });
    if (ruleOn(env, 'watch-own-lock')) read(turn, `key-${lock}`, lock, key);
  } else if (key.session !== null && key.session !== calls.session) waitForChange(turn, lock, key);
  else {
    // The end of a lock-delay does not change the key, so a blocking read would not return.
    const millis = numberSetting(env, 'acquireAgain');
    turn.waits();
    turn.note('acquires-later', { lock, millis });
    turn.setTimer('acquire', millis);
  }
}

/** An older state can only come from a deposed leader, and only without `consistentReads`. */
function onOwnKey(turn: Turn, lock: string, seen: Key | null, key: Key): void {
  if (turn.state.beliefs[lock] === undefined) return;
  const stale = key.modifyIndex < seen!.modifyIndex && !booleanSetting(turn.env, 'consistentReads');
  if (stale || key.modifyIndex === seen!.modifyIndex) return read(turn, `key-${lock}`, lock, seen);
  turn.note('sees-loss', { lock });
  turn.lost(lock);
}
