/** etcd's mutex: put a key with the session's lease under the lock's prefix, and wait until no older key is left. */
import type { Env, Millis } from '#model/protocol.ts';
import { call, isInSession, leaderLibrary } from '#protocols/shared/locks/node/leader-client.ts';
import type { ResourceRequest } from '#protocols/shared/locks/node/resource.ts';
import { ruleOn } from './notes.ts';
import { expiryCheckEvery, ttlOf, usesDialKeepAlive, usesHeader } from './settings.ts';
import { nameOf, placeOf, type Answer, type Key, type MutexTurn as Turn, type Request } from './state.ts';
import { leaveWatch, withWatchStream } from './watch-stream.ts';

export const connects = (env: Pick<Env, 'config'>): boolean => !usesDialKeepAlive(env);

const mutex = leaderLibrary<Request, Answer, Turn>({
  open: { type: 'LeaseGrant' },
  renew: (lease) => ({ type: 'LeaseKeepAlive', lease }),
  renewalsPerTtl: 3,
  connects,
  leavesSilentServer: usesDialKeepAlive,
  leaves: leaveWatch,
  sessionTimeout,
  acquire: (turn, { id, lock }, lease) => ask(turn, { type: 'Txn', lock, lease, attempt: id, ...turn.keyValue }),
  release: (_turn, { lock }, lease) => ({ type: 'Delete', lock, lease }),
  answered(turn, request, answer) {
    if (answer.type === 'TxnResult') onPut(turn, answer);
    else if (request.type === 'Watch' && answer.type === 'WatchCancelled') {
      // `Lock` deletes its key and returns the error. It does not watch again at another server.
      turn.note('watch-fails', { key: nameOf(request.mine) });
      turn.failed();
    } else if (request.type === 'Watch') {
      turn.woke(placeOf(request.key));
      lookForOlder(turn, request.mine);
    } else if (request.type === 'Get' && answer.type === 'GetResult') {
      if (request.which === 'own') take(turn, request.mine, answer.key !== null, answer.revision);
      else if (answer.key === null) endWait(turn, request.mine, answer.revision);
      else waitFor(turn, answer.key, answer.revision, request.mine);
    }
  },
});

export const library = {
  ...withWatchStream(mutex),
  /** The cycle retries this request itself. */
  access: (turn: Turn, request: ResourceRequest) =>
    turn.send(turn.library.server, { type: 'GuardedTxn', call: 0, request }),
};

/** The client counts the TTL from the arrival of the response, and notices the deadline at its next periodic check. */
function sessionTimeout({ env, clock, library: { sessionSince } }: Turn, ttl: Millis): Millis {
  const every = expiryCheckEvery(env);
  if (every === 0) return ttl;
  const age = Math.round(clock - sessionSince);
  return Math.ceil((age + ttl) / every) * every - age;
}

const ask = (turn: Turn, request: Request, blocks = 0) => call<Request>(turn, 'lock', request, blocks);

function onPut(turn: Turn, { mine, owner, revision }: Extract<Answer, { type: 'TxnResult' }>): void {
  if (mine === null) turn.failed();
  else if (owner!.createRevision === mine.createRevision) take(turn, mine, true, revision ?? mine.createRevision);
  else lookForOlder(turn, mine);
}

function lookForOlder(turn: Turn, mine: Key): void {
  turn.waits();
  ask(turn, { type: 'Get', which: 'older', mine });
}

/** The watch is resent after each TTL, because in the lab a lost message does not break the connection. */
function waitFor(turn: Turn, key: Key, revision: number, mine: Key): void {
  const fromRevision = ruleOn(turn.env, 'watch-from-revision') ? revision : null;
  turn.note('waits-for-key', { key: nameOf(key), revision });
  ask(turn, { type: 'Watch', key, fromRevision, mine }, ttlOf(turn.env));
}

/** A waiting client is not notified when its own key is deleted, so it has to check. */
function endWait(turn: Turn, mine: Key, revision: number): void {
  const checks = ruleOn(turn.env, 'check-key-after-wait');
  turn.note('no-older-key', { key: nameOf(mine), checks });
  if (checks) ask(turn, { type: 'Get', which: 'own', mine });
  else hold(turn, mine, revision);
}

function take(turn: Turn, mine: Key, exists: boolean, revision: number): void {
  if (exists && isInSession(turn, mine.lock)) return hold(turn, mine, revision);
  turn.note('own-key-lost', { key: nameOf(mine), exists });
  turn.failed();
}

/** `revision` is the store's revision in the latest response. */
function hold(turn: Turn, mine: Key, revision: number): void {
  const header = usesHeader(turn.env, turn.env.self);
  if (header) turn.note('header-token', { key: nameOf(mine), created: mine.createRevision, revision });
  turn.acquired({ id: placeOf(mine), token: header ? revision : mine.createRevision, timer: 'session' });
}
