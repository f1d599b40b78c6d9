/** The English sentences with which the runs of all lock services conclude. */
import { formatNumber, joinList, roughDuration as duration } from '#base/english.ts';
import type { NodeStatus } from '#model/ids.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { nodeList } from '#model/strings/en-phrases.ts';
import { withCause } from '#model/wording.ts';
import type { Access } from '#protocols/shared/locks/node/claims.ts';
import type { Protection } from '#protocols/shared/locks/node/settings.ts';
import type { BreachParams } from '#protocols/shared/locks/verify/breaches.ts';
import type { Disturbance } from '#protocols/shared/locks/verify/disturbances.ts';
import type { GrantRecord } from '#protocols/shared/locks/verify/ledger.ts';
import { englishDisturbances } from './en-properties.ts';

/** Why a holder could not renew its lease. */
export type Silence = 'crashed' | 'paused' | 'cut' | 'outage';

type Causes = readonly string[];

type Names = Readonly<Record<'client' | 'lock' | 'file' | 'server' | 'node' | 'other' | 'owner', string>>;

const SILENCES = {
  crashed: ' after it crashed',
  paused: ' while it was paused',
  cut: ' while it was cut off',
  outage: ' while the service was unavailable',
};
const WRONG_ENDS = {
  expired: ', although it had renewed its lease in time.',
  removed: ', because another request removed its lock.',
  lost: ', because the service forgot that it held the lock.',
};
const CHECKS = {
  token: 'Fencing',
  owner: 'The owner check',
  version: 'The version check',
  transaction: 'The lock check',
};

const because = (causes: Causes): string => (causes.length === 0 ? '' : `, because ${joinList(causes)}`);
const is = (isNow: boolean): string => (isNow ? 'is' : 'was');

const en = {
  noLock: 'No client has requested a lock.',
  recovered: 'The lock service can grant locks again.',
  free: (lock: string) => `No client holds ${lock} now.`,
  holds: ({ client, lock, mode, token }: GrantRecord, status: NodeStatus) =>
    `${client} ${status === 'up' ? '' : `is ${status}, but still `}holds ${lock}${mode === 'shared' ? ' as a reader' : ''}${token === null ? '' : `, with fencing token ${token}`}.`,
  grantOrder: (lock: string, clients: readonly NodeId[], tokens: readonly string[], isPartial: boolean) =>
    `${isPartial ? 'Most recently, the' : 'The'} lock ${lock} went to ${clients.join(', then ')}, ${tokens.length === 0 ? 'without fencing tokens' : `with fencing tokens ${joinList(tokens)}`}.`,
  unused: ({ client, lock }: GrantRecord) => `${client} is not using ${lock}, but its grant has not ended yet.`,
  revived: ({ client, lock }: GrantRecord) => `The service lists ${client} as the holder of ${lock} again.`,
  holdTogether: (clients: readonly NodeId[], lock: string, areReaders: boolean) =>
    `${nodeList(clients)} hold ${lock} ${areReaders ? 'as readers' : 'at the same time'}.`,
  mistaken: (client: NodeId, lock: string, holder: NodeId | null) =>
    `${client} still thinks it holds ${lock}, but ${holder === null ? 'it has lost the lock' : `the lock belongs to ${holder}`}.`,
  grantedTwice: ({ client, lock, other }: BreachParams['OneHolder'], cause: Disturbance | null) =>
    `${cause === null ? '' : `After ${englishDisturbances[cause.kind](cause.node)}, `}${client} was granted ${lock} while ${other} still held it.`,
  overlapped: (first: NodeId, second: NodeId, lock: string) =>
    `${first} and ${second} both thought they held ${lock} at the same time.`,
  delayCut: (client: NodeId, lock: string, after: Millis, delay: Millis) =>
    `A new leader gave ${lock} to ${client} only ${duration(after)} into a lock-delay of ${duration(delay)}.`,
  endedEarly: (client: NodeId, lock: string, { kind, node }: Disturbance) =>
    `${client} lost ${lock} early, after ${englishDisturbances[kind](node)}.`,
  disconnected: (client: NodeId, lock: string) => `${client}’s lock on ${lock} ended with its connection.`,
  failedCheck: (client: NodeId, lock: string, silence: Silence | null) =>
    `${client} lost ${lock}, because its node check failed${silence === null ? '' : SILENCES[silence]}.`,
  lostLock: {
    expired: (client: NodeId, lock: string, silence: Silence | null) =>
      `${client}’s lease on ${lock} expired${silence === null ? '' : SILENCES[silence]}.`,
    operator: (client: NodeId, lock: string) => `${client}’s lock on ${lock} was taken away by force.`,
    removed: (client: NodeId, lock: string) => `Another request removed ${client}’s lock on ${lock}.`,
    lost: (client: NodeId, lock: string) => `The service forgot that ${client} held ${lock}.`,
  },
  lostWrongly: (client: NodeId, lock: string, why: keyof typeof WRONG_ENDS) =>
    withCause(`${client} lost ${lock}`, WRONG_ENDS[why]),
  /** By the name of the violated property. The checker's sentence follows with the figures. */
  harms: {
    BeliefInside: ({ client, lock }: Names) => `${client} relied on the lock ${lock} while it did not hold it.`,
    LeaseInside: ({ client, lock }: Names) =>
      withCause(`${client} could lose ${lock} without noticing`, ', because it expected its lease to last longer.'),
    TokensRise: ({ client }: Names) =>
      withCause('Fencing could let a former holder write', `, because ${client} did not get a higher token.`),
    OneEntry: ({ client, lock }: Names) =>
      withCause(`${client} could end up waiting for itself`, `, because it joined the queue for ${lock} twice.`),
    Watched: ({ client }: Names) =>
      withCause(`${client} could wait forever`, ', because nothing would tell it that the lock was free.'),
    OneWake: ({ lock }: Names) => `Clients that were waiting for ${lock} were woken for nothing.`,
    HandedOn: ({ client }: Names) =>
      withCause(`${client} was kept waiting for the lock`, ', although no running client was using it.'),
    DelayHeld: ({ client, lock }: Names) => `${client} got ${lock} while the previous holder could still be using it.`,
    NoOlderView: ({ client, server }: Names) =>
      withCause(`${client} could see the lock go back in time`, `, because ${server} served it from older data.`),
    LeaderKnows: ({ client }: Names) => `${client} relied on a leader that had not started to lead.`,
    OwnSession: ({ client, owner }: Names) =>
      `${client} took over ${owner}’s session, and with it any locks that ${owner} held.`,
    EventBeforeData: ({ client }: Names) =>
      withCause(`${client} could act on outdated information`, ', because its notification came too late.'),
    StopsWhenLost: ({ client, lock }: Names) =>
      withCause(`${client} put the resource at risk`, `, because it wrote when it could no longer rely on ${lock}.`),
    RevisionRises: ({ node }: Names) =>
      withCause('The servers could disagree about a lock', `, because ${node}’s data did not follow the log.`),
    HolderTold: ({ client, lock }: Names) =>
      withCause(`${client} kept relying on ${lock}`, ', because it was not told that it had lost the lock.'),
    HolderExists: ({ lock }: Names) =>
      withCause(`The lock ${lock} could stay taken forever`, ', because it outlived its holder’s session.'),
    SameKeys: ({ node, other, lock }: Names) => `${node} and ${other} disagreed about the state of the lock ${lock}.`,
    PromptInvalidation: ({ client, file }: Names) =>
      withCause(`A write to ${file} was held up`, `, because ${client}’s cached copy was not dropped in time.`),
    NoKeyLeft: ({ client, lock }: Names) =>
      withCause(`${client} was refused ${lock}`, ', because an abandoned attempt had left its key behind.'),
    CacheTrue: ({ client, file }: Names) => `${client}’s cache had a stale copy of ${file}.`,
  },

  waited: (client: NodeId, lock: string, time: Millis, causes: Causes) =>
    `${client} got ${lock} after ${duration(time)}${because(causes)}.`,
  gaveUp: (client: NodeId, lock: string, time: Millis, causes: Causes) =>
    `${client} gave up on ${lock} after ${duration(time)}${causes.length === 0 ? '' : `, while ${joinList(causes)}`}.`,
  stillWaits: (client: NodeId, lock: string, time: Millis, causes: Causes) =>
    `${client} is still waiting for ${lock}${time < 1_000 ? '' : ` after ${duration(time)}`}${because(causes)}.`,
  ownsUntold: (client: NodeId, lock: string, causes: Causes) =>
    `${client} owns ${lock} but has not been told${because(causes)}.`,
  causes: {
    paused: (isNow: boolean, client: NodeId) => `${client} ${is(isNow)} paused`,
    cut: (isNow: boolean, client: NodeId) => `${client} ${is(isNow)} cut off from the lock service`,
    outage: (isNow: boolean) => `the lock service ${is(isNow)} unavailable`,
    noMajority: (isNow: boolean) => `the lock servers ${isNow ? 'have' : 'had'} no majority`,
    hung: (server: NodeId) => `its server ${server} did not respond`,
    election: 'the servers had to elect a leader',
    holder: (client: NodeId, status: NodeStatus, isNow: boolean) =>
      `${client} ${status === 'up' ? '' : `${is(isNow)} ${status} and still `}${isNow ? 'holds' : 'held'} it`,
    expiry: (client: NodeId, silence: Silence | null) =>
      silence === 'crashed' || silence === 'paused'
        ? `the lease of the ${silence} holder ${client} had to expire`
        : `${client}’s lease had to expire`,
    nodeCheck: (client: NodeId, silence: Silence | null) =>
      silence === 'crashed' || silence === 'paused'
        ? `the node check of the ${silence} holder ${client} had to fail`
        : `${client}’s node check had to fail`,
    revived: (client: NodeId) => `the service forgot that ${client}’s grant had ended`,
    lockDelay: 'a lock-delay followed',
  },

  /** `writers` has one entry per update. */
  stored: (writers: readonly NodeId[]) =>
    `${nodeList(writers)} updated the resource${writers.length > new Set(writers).size ? ` ${formatNumber(writers.length)} times` : ''}, and no update was lost.`,
  lostUpdate: (victim: NodeId, eraser: NodeId | null, isLate: boolean, total: number) =>
    `${victim}’s update was lost: ${eraser === null ? 'it is no longer on the resource’s disk' : `${eraser} overwrote it ${isLate ? 'after losing the lock' : 'with an older copy'}`}.${total > 1 ? ` In all, ${formatNumber(total)} updates were lost.` : ''}`,
  fenced: (check: Protection, { client, kind }: Access) =>
    `${CHECKS[check]} worked: ${client}’s late ${kind} was refused, and no update was lost.`,
  refused: ({ client, kind }: Access) =>
    `The resource refused ${client}’s ${kind}, although ${client} had not lost the lock.`,
  abandoned: {
    crashed: (client: NodeId) => `${client} crashed before its update was written.`,
    lost: (client: NodeId) => `${client} could no longer rely on its lock, and abandoned its update.`,
    timeout: (client: NodeId) => `${client} ran out of time before its update was written.`,
  },
  read: (client: NodeId, file: string, value: string) =>
    `${client}’s last read found ${value === '' ? `nothing in ${file}` : `${file} = ${value}`}.`,
  fileDeleted: (file: string) => `The ephemeral file ${file} was deleted, because no client had it open any more.`,

  questions: {
    resume: 'Can it still harm the resource?',
    repair: 'What happens to the lock?',
    pause: 'Does it keep the lock?',
    crash: 'Does the lock stay taken?',
    promote: 'Who holds the lock then?',
  },
  harmed: 'Yes. Nothing at the resource stopped that write.',
};

export type LockConclusionStrings = typeof en;

export const lockConclusionStrings = defineStrings('lock-conclusion', en);
