/** English strings for a lock on one Redis master. */
import { plural, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { asTyped, scenarioTexts, noteTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { commonScenariosEnglish } from '#protocols/shared/locks/strings/en-scenarios.ts';
import type { ReplicationNotes } from '#protocols/redis-lock/node/notes.ts';
import { redisStrings } from '#protocols/shared/redis/strings/en.ts';
import type { ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { ServiceStrings } from '#protocols/shared/locks/strings/en.ts';
import type { SETTINGS, TIMERS } from '#protocols/redis-lock/node/state.ts';
import type { ScenarioId } from '#protocols/redis-lock/scenarios/scenarios.ts';
import type { KeyNotes, LibraryNotes, SingleRule } from '#protocols/shared/redis/node/notes.ts';
import { englishView } from './en-view.ts';

export type RedisLockStrings = ServiceStrings<{
  rules: SingleRule;
  properties: object;
  notes: KeyNotes & LibraryNotes & ReplicationNotes;
  scenarios: ScenarioId;
  settings: (typeof SETTINGS)[number]['key'];
  values: ValueOf<typeof SETTINGS>;
  timers: (typeof TIMERS)[number];
  view: typeof englishView;
}>;

const keysNamed = (locks: readonly string[]) =>
  locks.length === 0 ? 'no keys' : `the ${plural(locks.length, 'key')} ${list(locks)}`;

const notes = noteTexts<ReplicationNotes>({
  'change-copied': ({ lock, holder, offset }, node) => `${node} applies change ${offset} from its master
    ${holder === null ? `It deletes the key ${lock}.` : `It stores the key ${lock} for ${holder}.`}`,
  'asks-for-sync': ({ master }, node) => `${node} requests a full sync from ${master}
    Either it has missed a change, or ${master} has restarted or been promoted.`,
  'keys-copied': ({ master, locks }, node) => `${node} replaces its keys with ${master}’s
    It now has ${keysNamed(locks)}.`,
  'restarts-empty': ({ isMaster }, node) => `${node} restarts without any keys
    It has no append-only file. ${isMaster ? 'It is still the master, so its replicas will copy its empty data set.' : 'It requests a full sync from its master.'}`,
  'waits-for-replicas': ({ client, lock, needed }, node) => `${node} delays its reply to ${client}
    The client has sent WAIT, so ${quantity(needed, 'replica')} must acknowledge the key ${lock} first.`,
  'replicas-confirm': ({ client, lock, replicas }, node) => `${node} replies to ${client}
    The key ${lock} has reached ${list(replicas)}, which is enough for WAIT.`,
  'read-only': ({ master }, node) => `${node} refuses the write
    It is a read-only replica of ${master}.`,
  promoted: ({ locks }, node) => `${node} becomes the master
    It has ${keysNamed(locks)}. It does not check whether the former master had more.`,
  'already-master': (_, node) => `${node} cannot be promoted
    It is already a master.`,
  'follows-master': ({ master, wasMaster }, node) => `${node} becomes a replica of ${master}
    It has learned that ${master} was promoted${wasMaster ? ', so it stops accepting writes' : ''}.`,
});

const english: RedisLockStrings = {
  name: 'Redis lock',
  system: 'Redis',
  promise:
    'The lock is a key with a TTL on one Redis master, acquired in one round trip. Replication is asynchronous, so a failover can give the lock to a second client.',
  survives: [
    'a holder that crashes: its key expires after the TTL',
    'a crash of the master, but only with an append-only file, which is off by default',
    'a failover, if the replica has received every change',
  ],
  fails: [
    'a holder that is paused beyond the TTL: only the resource can refuse its write, and there is no fencing token',
    'a crash of the master with the default configuration: it loses every key, and two clients can hold the lock',
    'a power failure of the master, unless every change is synced to disk',
    'a failover to a lagging replica, even if clients WAIT for some of the replicas',
    'a wall clock jump on the master: keys expire early or late',
    'fairness: waiting clients poll, and any of them may win',
  ],
  differences: [
    'Redis 8.8.0 saves a snapshot during a clean shutdown, so a lock survives an ordinary restart. Here a server can only crash.',
    'A restarted master of Redis 8.8.0 waits 5 s before it empties its replica, so an earlier promotion keeps the lock. Here it does not wait.',
    'redis-py 4.3.4 does not unlock after a SET that timed out, so that key can block the lock for a TTL. Here the client unlocks.',
  ],
  rules: titledTexts({
    'set-if-absent': `Set the key only if it is absent
      SET with NX checks and sets the key atomically. Without this rule, SET overwrites another client’s key.`,
    'expiry-with-set': `Set the value and expiry together
      SET with PX sets the key and its TTL atomically. Without this rule, the TTL is set by a second command, which may never arrive.`,
    'random-value': `Use a unique value for each attempt
      No two attempts use the same value, so the value identifies the key’s owner. Real clients use a random string; the lab uses the attempt’s ID.`,
    'compare-and-delete': `Delete only your own key
      A script deletes the key only if it still contains the client’s value. Without this rule, the client sends a plain DEL.`,
    'work-within-validity': `Stop when the validity time ends
      A client that could not extend its lock stops using it before the key can expire.`,
  }),
  properties: {},
  notes: { ...redisStrings.en.notes, ...notes },
  scenarios: {
    ...commonScenariosEnglish,
    ...scenarioTexts({
      'failover-keeps-lock': `A failover that keeps the lock
        The replica has the key when it is promoted. c2 is refused, and c1 extends its lock on the new master.`,
      'failover-hole': `A failover that loses the lock
        The master replies to c1 and crashes before its replica has the key. The promoted replica gives the lock to c2 as well.`,
      'wait-is-not-enough': `WAIT does not make a failover safe
        c1 waits until one of two replicas has its key. The other replica is promoted, and gives the lock to c2 as well.`,
      'restart-without-persistence': `The master restarts without persistence
        By default Redis has no append-only file. After a crash the master restarts empty, empties its replica, and gives the lock to c2 as well.`,
      'power-failure': `The master loses power
        Here the append-only file is on and is synced to disk once per second. c1’s key has not been synced yet, so c2 gets the lock as well.`,
      'clock-jump': `The master’s clock jumps
        Redis compares a key’s expiry with its wall clock. After the jump c1’s key has expired, although c1 is still working.`,
      'plain-set': `SET without a condition
        c2 overwrites c1’s key, and both hold the lock.`,
      'expiry-set-later': `SETNX, then EXPIRE
        c1 crashes between the two commands. Its key never expires, so c2 waits forever.`,
      'plain-del': `Unlocking with a plain DEL
        c1 resumes after its key has expired and deletes c2’s key. c3 gets the lock while c2 is still using it.`,
      'same-value': `All clients use the same value
        The unlock script compares the value, but both clients use the same one, so c1 deletes c2’s key.`,
      'beyond-validity': `A holder that ignores the validity time
        c1 is partitioned and cannot extend its lock. It keeps using the lock after the key has expired.`,
    }),
  },
  settings: {
    ...redisStrings.en.settings,
    ...titledTexts({
      waitReplicas: `WAIT for replicas
        How many replicas must acknowledge a key before the client counts it as set or extended. 0, the default: the client does not send WAIT. Redisson sends it.`,
      retryExtensions: `Retry extensions immediately
        On: a holder whose extension does not reach the master tries the next server immediately. Off, as in older saved runs: it waits until the next extension is due, so a brief restart of the master can cost it the lock.`,
      wallClock: `Expiry by the wall clock
        On, as in Redis: a key expires when the master’s wall clock reaches its expiry time. Off: it expires by a monotonic timer, which clock jumps do not affect, but which starts again after each failover. Redis does not offer this.`,
    }),
  },
  values: asTyped('none', 'everysec', 'always'),
  timers: { ...redisStrings.en.timers, ping: 'replica ping' },
  view: englishView,
};

export const redisLockStrings = defineStrings('redisLock', english);
