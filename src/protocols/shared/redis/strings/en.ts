/** English strings shared by both Redis-based locks: notes, settings and timers. */
import { plural } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import { showLockValue } from './lock-value.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { noteTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { Failure, KeyNotes, LibraryNotes } from '#protocols/shared/redis/node/notes.ts';
import type { REDIS_SETTINGS } from '#protocols/shared/redis/node/settings.ts';

type Count = { readonly agreed: number; readonly of: number };

const agreement = ({ agreed, of }: Count) =>
  of === 1 ? 'The master accepted.' : `${agreed} of ${of} masters accepted.`;

const reckoning = ({ elapsed, drift, validity }: Omit<LibraryNotes['lock-extended'], 'lock'>) =>
  elapsed === null
    ? `It does not check its clock again, and relies on the lock for ${validity} ms from now.`
    : `From the TTL it subtracts ${elapsed} ms of elapsed time and ${drift} ms for clock drift, which leaves ${validity} ms.`;

const FAILURES: { readonly [why in Failure]: (count: Count) => string } = {
  refused: ({ of }) => plural(of, 'The master refused.', 'Too many masters refused, so the rest are not enough.'),
  timeout: ({ agreed, of }) =>
    of === 1 ? 'No reply arrived in time.' : `The request timed out with only ${agreed} of ${of} masters accepting.`,
  late: (count) => `${agreement(count)} However, by its clock no validity time is left.`,
  replica: () => 'The server it contacted is a replica.',
};

const notes = noteTexts<KeyNotes & LibraryNotes>({
  'key-set': ({ client, lock, value, ttl, replaced }, node) => `${node} sets the key ${lock} for ${client}
    ${replaced === null ? 'The key did not exist.' : `The command is unconditional, so it overwrites ${replaced}’s key.`} The key has the value ${showLockValue(value)} and ${ttl === null ? 'no expiry yet' : `expires in ${ttl} ms`}.`,
  'key-exists': ({ client, lock, holder }, node) => `${node} does not set ${lock} for ${client}
    The key already exists. It was set by ${holder === client ? `an earlier attempt of ${holder}` : holder}.`,
  'key-extended': ({ client, lock, holder, ttl }, node) => `${node} extends the key ${lock}
    The key contains the value that ${client} sent${holder === client ? '' : `, although ${holder} set it`}. It now expires in ${ttl} ms.`,
  'key-deleted': ({ client, lock, holder, own, compared }, node) => `${node} deletes the key ${lock}
    ${own ? `${client} set the key and is now releasing it.` : `It belongs to ${holder === client ? `another attempt by ${holder}` : holder}. ${compared ? `All attempts use the same value, so it looks like ${client}’s key.` : `${client}’s command does not compare the value.`}`}`,
  'key-left-alone': (
    { client, lock, holder, extend },
    node,
  ) => `${node} does not ${extend ? 'extend' : 'delete'} ${lock} for ${client}
    ${holder === null ? 'The key does not exist.' : `The key has a different value, which belongs to ${holder === client ? `another attempt by ${holder}` : holder}.`}`,
  'key-expired': ({ lock, holder, wallClock }, node) => `The key ${lock} expires on ${node}
    ${wallClock ? `${node}’s wall clock has reached the key’s expiry time.` : `The full TTL has passed on ${node}’s timer.`} ${holder}, which set the key, is not notified.`,
  'key-removed': ({ lock, holder }, node) => `${node} deletes the key ${lock}
    An operator requested this. ${holder}, which set the key, is not notified.`,

  'try-begins': ({ lock, value, servers, clock, inTurn }, node) => `${node} tries to set the key ${lock}
    Its clock reads ${clock} ms. It sends the value ${showLockValue(value)} to ${list(servers)}${inTurn ? ', one after the other' : ''}.`,
  'asks-next': ({ lock, last, done, next }, node) => `${node} moves on to ${next} for ${lock}
    ${last} ${done === null ? 'did not reply in time' : done ? 'accepted' : 'refused'}. The client decides once it has tried every master.`,
  'try-succeeds': (params, node) => `${node} considers ${params.lock} acquired
    ${agreement(params)} ${reckoning(params)}`,
  'try-fails': (params, node) => `${node} fails to acquire ${params.lock} in this attempt
    ${FAILURES[params.why](params)} The attempt began ${params.elapsed} ms ago.`,
  'clears-try': ({ lock, unlocks }, node) =>
    unlocks
      ? `${node} unlocks ${lock} on every server it tried
        A server that did not reply may have set the key too.`
      : `${node} does not clean up its keys for ${lock}
        Any key that this attempt set stays until it expires.`,
  'retries-later': ({ lock, min, max }, node) => `${node} will try to acquire ${lock} again
    It waits ${min === max ? `exactly ${min} ms, as every client does` : `a random time between ${min} and ${max} ms`}. Redis does not notify it when the key is gone.`,
  'expiry-follows': ({ lock }, node) => `${node} sends the expiry of ${lock} in a second command
    If that command does not arrive, the key never expires.`,
  'lock-extended': (params, node) => `${node} considers ${params.lock} extended
    ${agreement(params)} ${reckoning(params)}`,
  'extension-fails': (params, node) => `${node} could not extend ${params.lock}
    ${FAILURES[params.why](params)} ${params.why === 'refused' ? 'The lock is lost.' : 'The validity time is unchanged.'}`,
  'validity-over': ({ lock, stops }, node) => `${node}’s validity time for ${lock} has ended
    ${stops ? 'From now on the key may expire at any moment.' : 'It keeps using the lock anyway.'}`,
});

const settings = titledTexts<(typeof REDIS_SETTINGS)[number]['key']>({
  ttl: `TTL
    How long a key lasts after it is set or extended. The examples in the Redis documentation use 10 s and 30 s.`,
  extendEvery: `Extend after
    How long after acquiring or extending a lock its holder extends it. 0 means never. Redis leaves that to the client library.`,
  answerTimeout: `Reply timeout
    How long a client waits for the servers to reply. The Redis documentation suggests 5 to 50 ms for a TTL of 10 s; messages are slower here.`,
  retryDelay: `Retry delay
    How long a client waits on average after a failed attempt. Redis leaves that to the client library.`,
  drift: `Clock drift allowance
    The fraction of the TTL, plus 2 ms, that a client does not rely on. Libraries commonly use 1%; the properties here allow each of two clocks to be off by 1%.`,
  persistence: `Persistence
    none, the Redis default: there is no append-only file, and snapshots are too rare to save a lock, so a crash loses every key. everysec: the append-only file is on and is synced once per second, so only a power failure loses keys. always: every change is synced before the reply.`,
});

const timers = {
  expire: 'expiry of',
  fsync: 'next fsync',
  answers: 'reply timeout for',
  retry: 'next attempt',
  extend: 'extension of',
  validity: 'validity of',
};

const english = { notes, settings, timers };

export const redisStrings = defineStrings('redis', english);
