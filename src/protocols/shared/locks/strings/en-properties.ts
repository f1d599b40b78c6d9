/** English strings for the properties of locks and the rules of the resource. */
import type { NodeId, Params } from '#model/protocol.ts';
import { hasOrHave, list } from '#protocols/shared/kit/strings/en-phrases.ts';
import { propertyTexts, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import type { DisturbanceKind } from '#protocols/shared/locks/verify/disturbances.ts';
import type { LockPropertyParams } from '#protocols/shared/locks/verify/properties.ts';
import type { SharedRule } from '#protocols/shared/locks/node/notes.ts';

/** Each of these phrases follows the word “after”. */
export const englishDisturbances: { readonly [kind in DisturbanceKind]: (node: NodeId | null) => string } = {
  'client-pause': (node) => `a pause of ${node ?? 'a client'}`,
  'server-pause': (node) => `a pause of ${node ?? 'a lock server'}`,
  'server-crash': (node) => `a crash of ${node ?? 'a lock server'}`,
  'lost-write': (node) => `a power failure on ${node ?? 'a lock server'}`,
  'clock-rate': (node) => `clock drift${node === null ? '' : ` on ${node}`}`,
  'clock-jump': (node) => `a clock jump${node === null ? '' : ` on ${node}`}`,
  'client-clock-back': (node) => `a backward clock jump on ${node ?? 'a client'}`,
  delay: () => 'long message delays',
  'server-cut': () => 'message loss between lock servers',
  'client-cut': () => 'message loss on a client’s link',
  promotion: () => 'a failover',
  operator: () => 'an operator’s intervention',
};

export const englishConditions = {
  'no-lease': () => 'without a lease',
  'too-few-replicas': () => 'when WAIT asks for more replicas than there are',
  'slow-disks': () => 'when an fsync takes more than 100 ms',
  'leader-change': () => 'across a change of leader',
  ...Object.fromEntries(
    Object.entries(englishDisturbances).map(([kind, text]) => [kind, (node: NodeId | null) => `after ${text(node)}`]),
  ),
};

type Names = Record<'client' | 'other' | 'lock', string>;

const naming = (say: (names: Names) => string) => (params: Params) => say(params as Names);

export const englishFailures = {
  NoLostUpdate: { what: naming(({ client }) => `${client} overwrote another update.`), guarantee: 'safe updates' },
  NoStaleWrite: {
    what: naming(({ client }) => `The resource accepted a write from ${client}, a former holder.`),
    guarantee: 'fencing',
  },
  ResourceExclusive: {
    what: naming(({ client, other }) => `${other} used the resource in the middle of ${client}’s update.`),
    guarantee: 'exclusive access',
  },
  OneHolder: {
    what: naming(({ client, lock, other }) => `${other} and ${client} both held ${lock}.`),
    guarantee: 'a single holder',
  },
  BeliefInside: {
    what: naming(({ client, lock }) => `${client} lost ${lock} while it still thought it held it.`),
    guarantee: 'that a holder notices in time',
  },
  LeaseInside: {
    what: naming(({ client }) => `${client} expected its lease to last longer than it did.`),
    guarantee: 'the same expiry time on both sides',
  },
  TokensRise: {
    what: naming(({ client, other }) => `${client}’s fencing token was no higher than ${other}’s.`),
    guarantee: 'increasing tokens',
  },
  EndsRightly: { what: naming(({ client, lock }) => `${client} lost ${lock} early.`), guarantee: 'the full lease' },
  OneWake: { what: 'One release woke several clients.', guarantee: 'a single wake-up' },
  DelayHeld: {
    what: naming(({ client, lock }) => `${client} got ${lock} during the lock-delay.`),
    guarantee: 'the lock-delay',
  },
  MajorityAlive: {
    what: naming(({ client }) => `Too few masters kept ${client}’s key.`),
    guarantee: 'that a majority keeps it',
  },
  HandedOn: {
    what: naming(({ client }) => `${client} waited too long for an unused lock.`),
    guarantee: 'a timely handover',
  },
};

const staleBelief = ({ client, lock, ended }: LockPropertyParams['BeliefInside']) =>
  `${client} thinks it holds ${lock}, but ${ended === null ? 'the service has not granted it' : `its grant ended at ${ended} ms`}.`;

const twoHolders = ({ client, lock, other }: LockPropertyParams['OneHolder']) =>
  `${client} is granted ${lock} while ${other}’s grant is still valid.`;

const unpromised = ({ because, node }: Pick<LockPropertyParams['StaleBelief'], 'because' | 'node'>) =>
  `The service cannot rule this out after ${englishDisturbances[because](node)}.`;

export const englishProperties = propertyTexts<LockPropertyParams>(
  {
    NoLostUpdate: `No lost update
      A write that the resource accepts never erases an update that it accepted earlier.`,
    NoStaleWrite: `No stale write
      Once the resource has served a later holder, it accepts no write from an earlier one. This requires fencing tokens, or data stored in the lock service itself.`,
    ResourceExclusive: `One client at a time at the resource
      The resource serves no other holder between one holder’s read and its write. Refused requests do not count. This is guaranteed only in a run without faults.`,
    OneHolder: `One holder according to the service
      The service grants a lock to one exclusive holder at a time, or to shared holders only. This does not mean that only one client is in the critical section: a former holder may still think it holds the lock.`,
    BeliefInside: `No client thinks it holds a lost lock
      Whenever a client thinks it holds a lock, the service’s grant to it is still valid. This is not guaranteed after a client pause or with clock drift.`,
    LeaseInside: `The client’s lease ends first
      A client’s own deadline for a lock is never later than the expiry time set by the service. This is not guaranteed after a client pause or with clock drift.`,
    StopsWhenLost: `No write after a reported loss
      Once the client library has reported that a lock is lost or in doubt, the client does not start a write under that lock.`,
    TokensRise: `Fencing tokens increase
      Each holder of a lock has a higher token than all earlier holders, except that readers may share a token.`,
    EndsRightly: `No lock is lost early
      A grant ends only when its holder releases it, an operator ends it, or its lease expires.`,
    OneEntry: `One queue entry per request
      A lock request has one entry in the queue, no matter how often it is sent.`,
    Watched: `No lost wake-up
      A waiting client always has a watch, a message in flight or a timer that will make it check the lock again.`,
    OneWake: `Only one writer is woken
      A release notifies at most one of the clients waiting for an exclusive lock.`,
    InLine: `Locks are granted in order
      Clients get a lock in the order in which they joined the queue.`,
    HandedOn: `An unused lock is handed over
      If no running client is using a lock, and the servers and network are healthy, a waiting client gets it soon after the lease expires.`,
    Granted: `A lock is granted
      The service grants a lock to a client.`,
    HandedOver: `A lock changes hands
      One client’s grant ends, and another client gets the lock.`,
    Refused: `A late write is refused
      The resource refuses a write because a later holder has accessed it.`,
    StaleBelief: `A client thinks it holds a lost lock
      No service can prevent this for a paused client, so it is reported but not counted as a violation.`,
    TwoHolders: `The service grants one lock to two clients
      After some faults this service does not guarantee a single holder, so this is reported but not counted as a violation.`,
  },
  {
    NoLostUpdate: ({ client, lock, overwritten }) =>
      `${client}’s write has replaced the list ${lock}, and ${list(overwritten)} ${hasOrHave(overwritten)} been lost.`,
    NoStaleWrite: ({ client, lock, token, other, later }) =>
      `The resource accepts ${client}’s write to ${lock} with token ${token} after serving the later holder ${other} with token ${later}.`,
    ResourceExclusive: ({ client, lock, other, lasted }) =>
      `${client} accesses ${lock} again ${lasted} ms after its first read, but ${other} accessed it in between.`,
    OneHolder: twoHolders,
    BeliefInside: staleBelief,
    LeaseInside: ({ client, lock, believed, promised }) =>
      `${client} relies on ${lock} until ${believed} ms, but ${promised === null ? 'its lease has already expired at the service' : `the service grants it only until ${promised} ms`}.`,
    StopsWhenLost: ({ client, lock, doubt }) =>
      `${client} goes ahead with its write, although its library has reported that ${lock} ${doubt ? 'may be' : 'is'} lost.`,
    TokensRise: ({ client, lock, token, other, earlier }) =>
      `${client} gets ${lock} with token ${token}, but the earlier holder ${other} had token ${earlier}.`,
    EndsRightly: ({ client, lock, why, by }) =>
      why === 'removed'
        ? `${by === null ? 'Another request' : by === client ? `An earlier request from ${by}` : by} has ended ${client}’s grant of ${lock}.`
        : why === 'lost'
          ? `The service has forgotten that ${client} holds ${lock}.`
          : `The service let ${client}’s grant of ${lock} expire, although it was renewed in time.`,
    OneEntry: ({ client, lock }) => `A single request from ${client} has two entries in the queue for ${lock}.`,
    Watched: ({ client, since }) =>
      `${client} is waiting for a lock, but since ${since} ms it has had no watch, message or timer to wake it.`,
    OneWake: ({ lock, clients }) => `One release of ${lock} wakes ${list(clients)}, but only one of them can get it.`,
    InLine: ({ client, lock, other }) => `${client} gets ${lock}, although ${other} is ahead of it in the queue.`,
    HandedOn: ({ client, waited }) => `${client} has waited ${waited} ms for a lock that no running client is using.`,
    Granted: ({ client, lock }) => `${client} gets ${lock}.`,
    HandedOver: ({ client, lock, other }) => `The lock ${lock} passes from ${other} to ${client}.`,
    Refused: ({ client, lock }) => `The resource refuses ${client}’s write to ${lock}.`,
    StaleBelief: (params) => `${staleBelief(params)} ${unpromised(params)}`,
    TwoHolders: (params) => `${twoHolders(params)} ${unpromised(params)}`,
  },
);

export const englishRules = titledTexts<SharedRule>({
  'stop-when-lost': `Stop when the lock is lost
    The application stops when its library reports that the lock is lost or in doubt. Libraries do not interrupt running code, so the application has to check for itself, for example by watching Session.Done() in etcd. Without this rule, it keeps working as if it still held the lock.`,
  'fence-writes': `Refuse writes with an old token
    The resource refuses a write whose fencing token is lower than the highest it has seen. Applies when the protection is “token”.`,
  'fence-reads': `Reads raise the token too
    Reads also pass their token to the resource. Otherwise a former holder could write between the new holder’s read and its write. Applies when the protection is “token”.`,
  'persist-highest': `Keep the highest token on disk
    The resource syncs the highest token to disk before it responds, so it still refuses old tokens after a crash. Applies when the protection is “token”.`,
  'owner-check': `Only the latest reader may write
    The resource records the latest reader’s grant as the owner, and refuses writes under any other grant. Applies when the protection is “owner”.`,
  'version-check': `Write only the version that was read
    The resource refuses a write if the list has changed since the client read it. Applies when the protection is “version”.`,
});
