/** English strings for Redlock. */
import { quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import { asTyped, propertyTexts, scenarioTexts, noteTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { commonScenariosEnglish } from '#protocols/shared/locks/strings/en-scenarios.ts';
import { redisStrings } from '#protocols/shared/redis/strings/en.ts';
import type { PropertyParams } from '#protocols/redlock/verify/properties.ts';
import type { RestartNotes } from '#protocols/redlock/node/notes.ts';
import type { ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { ServiceStrings } from '#protocols/shared/locks/strings/en.ts';
import type { KeyNotes, LibraryNotes, RedlockRule } from '#protocols/shared/redis/node/notes.ts';
import type { SETTINGS, TIMERS } from '#protocols/redlock/node/state.ts';
import type { ScenarioId } from '#protocols/redlock/scenarios/scenarios.ts';
import { englishView } from './en-view.ts';

export type RedlockStrings = ServiceStrings<{
  rules: RedlockRule;
  properties: PropertyParams;
  notes: KeyNotes & LibraryNotes & RestartNotes;
  scenarios: ScenarioId;
  settings: (typeof SETTINGS)[number]['key'];
  values: ValueOf<typeof SETTINGS>;
  timers: (typeof TIMERS)[number];
  view: typeof englishView;
}>;

const notes = noteTexts<RestartNotes>({
  'stays-silent': ({ millis }, node) => `${node} stays silent for ${millis} ms
    It may have lost keys in the crash. By the end of that time, they would all have expired.`,
  'ignores-command': ({ client }, node) => `${node} does not reply to ${client}
    It has restarted, and any keys that it lost would not have expired yet.`,
  'answers-again': ({ after, empty }, node) => `${node} serves clients again
    ${after === 'wait' ? 'It has been silent for longer than the TTL.' : after === 'fsync' ? 'It syncs every change to disk before it replies, so it has lost no keys.' : empty ? 'It has no append-only file, so it has lost every key. It does not wait for them to expire.' : 'It does not wait, although a power failure may have destroyed keys that clients rely on.'}`,
});

const properties = propertyTexts<PropertyParams>(
  {
    MajorityAlive: `A majority keeps the key
      While a grant is valid, a majority of the masters have its key, are down or are silent. This is not guaranteed with clock drift or after an operator has deleted a key. With the default settings, it is not guaranteed after a crash or a clock jump either.`,
    NoKeyLeft: `A failed attempt leaves no key
      Once the unlock for a failed attempt has had time to arrive, no key from that attempt blocks a client. This is not guaranteed after lost or delayed messages, or after a master pauses or crashes.`,
  },
  {
    MajorityAlive: ({ client, lock, kept, of }) =>
      `${client} holds ${lock}, but only ${kept} of ${of} masters would refuse it to another client.`,
    NoKeyLeft: ({ server, client, lock, other, ago }) =>
      `${server} refuses ${lock} to ${client} because of an attempt that ${other} abandoned ${ago} ms ago.`,
  },
);

const english: RedlockStrings = {
  name: 'Redlock',
  lockServers: (count) => quantity(count, 'master'),
  promise:
    'A client holds the lock while its key is set on a majority of independent Redis masters. This requires clocks that run at about the same rate, and provides no fencing token.',
  survives: [
    'the loss of a minority of the masters: 2 of 5',
    'a holder that crashes: its keys expire after the TTL',
    'slow messages whose replies arrive within the reply timeout, and a pause before the client’s second clock check',
    'a crash and restart of a master, but only if it syncs every write or stays out of service for one TTL; neither is the default',
  ],
  fails: [
    'a holder that is paused beyond the TTL: only the resource can refuse its write, and there is no fencing token',
    'a crash of a master with the default configuration: it loses its keys, and two clients can hold the lock',
    'a wall clock jump on a master: two clients can hold the lock, and Redis does not offer monotonic expiry',
    'a clock that runs too fast on a master, or is set back on a client that is acquiring the lock: two clients can hold the lock',
    'the loss of a majority of the masters: no client can acquire or extend a lock',
    'fairness: waiting clients poll, and any of them may win',
    'trying the masters one by one with a short TTL: each silent master costs a reply timeout, so a holder may not extend its lock in time',
  ],
  differences: [
    'The library redlock 5.0.0-beta.2 for Node retries a refused extension until its validity ends, so two holders overlap for longer. Here the holder stops when a majority refuses.',
  ],
  rules: titledTexts({
    majority: `Set the key on a majority
      An attempt succeeds only if more than half of the masters accept it. Without this rule, one master fewer is enough.`,
    'second-clock-look': `Check the clock again after the replies
      A client subtracts the time that its request took from the TTL, and abandons the attempt if no time is left.`,
    'unlock-everywhere': `Unlock everywhere after a failed attempt
      A client that fails to get a majority unlocks on all masters, including those that did not reply. Without this rule, its keys stay until they expire.`,
    'random-retry': `Retry after a random delay
      After a split vote, the clients retry at different times. Without this rule, they all wait for the same time.`,
    'fsync-or-wait': `Sync each key to disk, or wait after a restart
      A master either loses no keys, or stays silent until any lost keys would have expired. By default Redis does neither, so this rule applies only if the setting “After a crash” is “wait” or “fsync”.`,
    'monotonic-expiry': `Expire keys by a monotonic clock
      A key expires by a monotonic timer, which wall clock jumps do not affect. Redis does not offer this, so the rule applies only if the setting “Expiry by the wall clock” is off.`,
    'extend-on-majority': `Extend on a majority
      An extension counts only if more than half of the masters accept it. Without this rule, one master is enough.`,
  }),
  properties,
  notes: { ...redisStrings.en.notes, ...notes },
  scenarios: {
    ...commonScenariosEnglish,
    ...scenarioTexts({
      'two-masters-down': `Two of five masters crash
        c1’s key is still on the other three, which are also enough for c2 afterwards. No failover is needed.`,
      'masters-in-turn': `The masters are tried one by one
        c1 contacts one master after another and times out on n2. That uses 180 ms of its validity time, compared with 20 ms in parallel.`,
      'two-of-five': `Two of five are treated as enough
        c1 reaches only n1 and n2, and considers the lock acquired. c2 gets it from the other masters.`,
      'split-vote': `A split vote without cleanup
        Three clients get two, two and one of the masters. Their keys stay, so the lock is unavailable for a full TTL.`,
      'equal-retry-delays': `Repeated split votes
        Three clients fail at the same time, retry after the same delay, and split the masters in the same way again.`,
      'default-restart': `A master restarts with the default configuration
        By default Redis has no append-only file. n3 crashes, restarts without c1’s key, and becomes part of both c1’s and c2’s majorities.`,
      'restart-without-fsync': `A master loses power and forgets the key
        n3 syncs its append-only file once per second, loses power, and serves clients again at once. It becomes part of both c1’s and c2’s majorities.`,
      'extended-on-a-minority': `Extended on a minority
        c1 reaches only n1 and n2, and considers the lock extended. Its other keys expire, and c2 gets the lock.`,
      'token-or-owner': `The debate: is a fencing token needed?
        Redlock has no token. Instead, the resource records which client read last, and refuses c1’s late write.`,
      'pause-before-the-look': `The debate: a pause while the replies are in flight
        c1 reads five old replies after its keys have expired. It can only detect this by checking its clock again.`,
      'pause-after-the-look': `The debate: a pause after the last clock check
        c1 does everything that Redlock requires, but is paused just before its write. The resource is unprotected, so an update is lost.`,
      'clock-jump': `The debate: a clock jumps
        Keys expire by the wall clock, as in real Redis. n3’s clock jumps, and n3 becomes part of both c1’s and c2’s majorities.`,
      'slow-links': `The debate: slow messages, or a fast clock?
        The replies to c1 take 300 ms. That shortens its validity time, and c2 gets the lock only after c1.`,
    }),
  },
  settings: {
    ...redisStrings.en.settings,
    ...titledTexts({
      inTurn: `Try the masters one by one
        On: a client sets or extends its key on one master after another, with a separate reply timeout for each. Off: it contacts all masters in parallel and decides as soon as it can.`,
      recovery: `After a crash
        none, the Redis default: a restarted master serves clients at once. wait: it stays silent for one TTL, which an operator has to arrange. fsync: it syncs every change before it replies, whatever the setting “Persistence” says.`,
      wallClock: `Expiry by the wall clock
        On, as in Redis: a key expires when the master’s wall clock reaches its expiry time. Off: it expires by a monotonic clock, which Redis does not offer.`,
    }),
  },
  values: asTyped('none', 'everysec', 'always', 'wait', 'fsync'),
  timers: { ...redisStrings.en.timers, silence: 'restart delay' },
  view: englishView,
};

export const redlockStrings = defineStrings('redlock', english);
