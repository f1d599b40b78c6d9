/** Consul's lock client: reads the key until no session holds it, acquires it, and goes on reading it while it holds it. */
import { ruleOn, type NodeId } from '#model/protocol.ts';
import type { ClientTurn } from '#protocols/locks/node/client-turn.ts';
import { call, dropCall, isInSession, leaderLibrary, type Calls } from '#protocols/locks/node/leader-client.ts';
import type { NoteParams } from './notes.ts';
import { numberSetting, booleanSetting } from './settings.ts';
import { grantOf, tokenOf, type Answer, type Key, type Message, type Request } from './state.ts';

type Turn = ClientTurn<Calls<Request>, Message, NoteParams, 'acquire'>;

const recipe = leaderLibrary<Request, Answer, Turn>({
  open: { type: 'SessionCreate' },
  renew: (session) => ({ type: 'SessionRenew', session }),
  renewalsPerTtl: 2,
  acquire: (turn, attempt) => read(turn, 'lock', attempt.lock, null),
  release(turn, { lock }, session) {
    turn.cancelTimer('acquire');
    dropCall(turn, `key-${lock}`);
    return { type: 'Release', lock, session };
  },
  answered(turn, request, answer, purpose) {
    if (answer.type === 'AcquireResult') onAcquireResult(turn, turn.wanted!.lock, answer.acquired, answer.key);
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
    else recipe.message(turn, from, message);
  },
};

function read(turn: Turn, purpose: string, lock: string, seen: Key | null): void {
  const blocks = seen === null ? 0 : numberSetting(turn.env, 'blockFor');
  const consistent = purpose !== 'lock' && booleanSetting(turn.env, 'consistentReads');
  call<Request>(turn, purpose, { type: 'KeyRead', lock, seen, ...(consistent && { consistent }) }, blocks);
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
    turn.acquired({ id: grantOf(lock, key), token: tokenOf(env, key), timer: 'session' });
    if (ruleOn(env, 'watch-own-lock')) read(turn, `key-${lock}`, lock, key);
  } else if (key.session !== null && key.session !== calls.session) waitForChange(turn, lock, key);
  else {
    // The end of a lock-delay changes no key, so no read would return.
    const millis = numberSetting(env, 'acquireAgain');
    turn.waits();
    turn.note('acquires-later', { lock, millis });
    turn.setTimer('acquire', millis);
  }
}

/** An older state comes from a deposed leader, and only without `consistentReads`. */
function onOwnKey(turn: Turn, lock: string, seen: Key | null, key: Key): void {
  if (turn.state.beliefs[lock] === undefined) return;
  const stale = key.modifyIndex < seen!.modifyIndex && !booleanSetting(turn.env, 'consistentReads');
  if (stale || key.modifyIndex === seen!.modifyIndex) return read(turn, `key-${lock}`, lock, seen);
  turn.note('sees-loss', { lock });
  turn.lost(lock);
}
