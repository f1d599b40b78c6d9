/** The English sentences about clients and the resource, which the rounds of all lock services share. */
import { capitalise, joinList, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList } from '#model/strings/en-phrases.ts';
import type { CycleNotes } from '#protocols/shared/locks/node/notes.ts';

type Nodes = readonly NodeId[];

const access = (write: boolean): string => (write ? 'write' : 'read');
const carrying = (token: number | null): string => (token === null ? '' : `, with fencing token ${token}`);

/** `cause` is a clause such as 'c1’s session has expired', or null if it is not known. */
const therefore = (client: NodeId, cause: string | null, effect: string): string =>
  cause === null ? `${client} ${effect}.` : `${cause}, so ${cause.startsWith(`${client} `) ? 'it' : client} ${effect}.`;

const ENDINGS = {
  lost: 'can no longer rely on the lock',
  refused: 'learns that it was refused',
  timeout: 'runs out of time',
};

const en = {
  names: {
    request: 'Lock request',
    granted: 'Granted',
    busy: 'Lock busy',
    queued: 'Queued',
    waiting: 'Waiting',
    woken: 'Notification',
    acquired: 'Acquired',
    twoHolders: 'Two holders',
    doubt: 'In doubt',
    confirmed: 'Confirmed',
    lost: 'Lock lost',
    read: 'Read',
    writeSent: 'Write sent',
    write: 'Write',
    lostUpdate: 'Lost update',
    refused: 'Refused',
    done: 'Done',
    failed: 'Failed',
    unlock: 'Unlock',
    released: 'Released',
    expiry: 'Expiry',
    renewal: 'Renewal',
    delay: 'Lock-delay',
    operator: 'Operator',
    failover: 'Failover',
  },
  holderRole: (locks: readonly string[]) => `which thinks it holds ${joinList(locks)}`,
  resourceRole: 'which stores the resource',
  leader: 'the leader',
  master: 'the master',

  outlook: {
    grants: 'The lock service can grant locks.',
    majorityGrants: (servers: Nodes) => `${nodeList(servers)} are a majority, so they can still grant locks.`,
    noMajority: (need: number, size: number) =>
      `The lock servers have no majority (${need} of ${size}), so no new lock request can succeed.`,
    noServer: (title: string) => `${capitalise(title)} is not running, so no new lock request can succeed.`,
    mayHang: (servers: Nodes) =>
      `A majority is left, but clients of ${nodeList(servers, 'or')} may stay there and lose their leases or miss their turn.`,
    twoMasters: (masters: Nodes) => `${nodeList(masters)} each act as the master.`,
    cutOff: (clients: Nodes) =>
      `${does(clients, 'is', 'are')} cut off from the lock service, and cannot get a new lock.`,
    expires: (client: NodeId, lock: string, hasDelay: boolean) =>
      `${client} cannot renew its lease, so another client can get ${lock} once it expires${hasDelay ? ' and any lock-delay ends' : ''}.`,
    delayed: (locks: readonly string[]) =>
      `No client can get ${locks.length === 1 ? locks[0] : `${locks.length} of the locks`} until the lock-delay ends.`,
    noLease: (client: NodeId, lock: string) => `${client}’s lock on ${lock} has no lease, so it does not expire.`,
    noResource: (server: NodeId) => `No client can reach the resource on ${server}, so no new update can succeed.`,
  },

  asks: (clients: Nodes, lock: string, isShared: boolean) =>
    `${does(clients, 'asks', 'ask')} for ${isShared ? `a shared lock on ${lock}` : `the lock ${lock}`}.`,
  acquires: (client: NodeId, { lock, mode, token }: CycleNotes['has-lock'], startsWork: boolean) =>
    `${client} now thinks it holds ${lock}${mode === 'shared' ? ' as a reader' : ''}${carrying(token)}${startsWork ? ', and starts to update the resource' : ''}.`,
  alsoHolds: (rivals: Nodes, lock: string) =>
    `${does(rivals, 'still thinks it holds', 'still think they hold')} ${lock} too.`,
  whyToken: 'A fencing token is a number that grows with each holder, so that the resource can recognise a former one.',
  whyNoToken: 'A response only shows what was true when it was sent, and this lock has no fencing token.',
  doubts: (client: NodeId, lock: string, cause: string | null) =>
    therefore(client, cause, `no longer knows whether it holds ${lock}`),
  isSure: (client: NodeId, lock: string) =>
    `${client} learns that its session is still alive, and goes on using ${lock}.`,
  loses: (client: NodeId, lock: string, cause: string | null) => therefore(client, cause, `stops relying on ${lock}`),
  ignoresLoss: (client: NodeId, lock: string, isDoubt: boolean) =>
    `${client}’s library reports that ${lock} ${isDoubt ? 'may be' : 'is'} lost, but the application goes on using it.`,
  holdsBack: (client: NodeId, lock: string) =>
    `${client} has finished its work, but postpones its write until it knows whether it holds ${lock}.`,
  sendsWrite: (client: NodeId, token: number | null, isSure: boolean) =>
    isSure
      ? `${client} still thinks it holds the lock, and sends its write${carrying(token)}.`
      : `${client} checked the lock before it noticed anything wrong, so it still sends its write${carrying(token)}.`,
  cannotReachResource: (client: NodeId, resource: NodeId, write: boolean) =>
    `${client} sends its ${access(write)} to the resource on ${resource}, but cannot reach it.`,

  fences: (node: NodeId, client: NodeId, token: number | null) =>
    `The resource on ${node} serves ${client}’s read, and records ${token === null ? `${client} as its owner` : `token ${token}`}.`,
  accepts: (node: NodeId, client: NodeId, overwritten: Nodes) =>
    `The resource on ${node} accepts ${client}’s write${overwritten.length === 0 ? '' : `, which erases what ${nodeList(overwritten)} wrote`}.`,
  staleToken: (node: NodeId, client: NodeId, write: boolean, token: number, highest: number) =>
    `The resource on ${node} refuses ${client}’s ${access(write)} with token ${token}, because it has seen token ${highest}.`,
  otherOwner: (node: NodeId, client: NodeId, write: boolean) =>
    `The resource on ${node} refuses ${client}’s ${access(write)}, because another holder has read it since.`,
  otherVersion: (node: NodeId, client: NodeId) =>
    `The resource on ${node} refuses ${client}’s write, because it has changed since ${client} read it.`,
  notTheHolder: (node: NodeId, client: NodeId, write: boolean, lock: string) =>
    `${node} refuses ${client}’s ${access(write)}, because the lock service no longer counts ${client} as the holder of ${lock}.`,

  succeeds: (client: NodeId, unlocks: string | null) =>
    `${client} learns that its write succeeded${unlocks === null ? '' : `, and unlocks ${unlocks}`}.`,
  abandons: (client: NodeId, { why, written }: CycleNotes['ends-cycle'], cause: string | null) => {
    const effect = written === 'no' ? 'abandons its update' : 'gives up without knowing whether its write took effect';
    return cause === null ? `${client} ${ENDINGS[why]}, and ${effect}.` : therefore(client, cause, effect);
  },
  stopsWaiting: (client: NodeId, { lock, why }: CycleNotes['stops-waiting'], cause: string | null) =>
    why === 'timeout'
      ? `${client} has waited too long for ${lock}, and gives up.`
      : therefore(client, cause, `does not get ${lock}, and gives up`),
  cannotBegin: (client: NodeId, { lock, why }: CycleNotes['cannot-begin']) =>
    ({
      held: `${client}’s request fails, because it must first unlock ${lock}.`,
      'not-held': `${client} cannot unlock ${lock}, because it does not hold it.`,
      'no-resource': `${client}’s request fails, because no server stores the resource.`,
    })[why],
  unlocks: (client: NodeId, lock: string) => `${client} unlocks ${lock}.`,
  hasUnlocked: (client: NodeId) => `${client} has finished unlocking.`,

  opens: (client: NodeId, file: string) => `${client} has opened ${file}.`,
  hasSession: (client: NodeId, timeout: string) => `${client} has a new session, with a timeout of ${timeout} ms.`,
  revokes: (client: NodeId, holder: string, lock: string) => `${client} has asked ${holder} to give up ${lock}.`,
  evicts: (client: NodeId, holder: string, lock: string) => `${client} has taken ${lock} away from ${holder}.`,

  sessionEnded: (client: NodeId) => `The service reports that ${client}’s session has ended`,
  sessionSilent: (client: NodeId) => `${client}’s session has gone unconfirmed for too long`,
  abandonsSession: (client: NodeId, cause: string | null) => therefore(client, cause, 'will open a new one'),
  takesOver: (node: NodeId, count: number, kind: 'lease' | 'session', isRenewed: boolean) =>
    `${node} takes over ${quantity(count, kind)} as the new leader, and ${isRenewed ? 'restarts' : 'does not restart'} ${count > 1 ? 'their timeouts' : 'its timeout'}.`,
};

export type LockStoryStrings = typeof en;

export const lockStoryStrings = defineStrings('lockStory', en);
