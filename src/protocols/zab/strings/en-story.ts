/** The English sentences of ZAB's rounds. The table that uses them is in `story/`. */
import { joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { commandText, does, nodeList, requestText, shortList, writeList } from '#model/strings/en-phrases.ts';
import { keyValueText } from '#protocols/shared/client/node/key-value.ts';
import type { SyncKind } from '#protocols/zab/node/state.ts';
import { isPlaceholder, type Txn } from '#protocols/zab/node/txn.ts';
import { counterOf, epochOf, zxidText, type Zxid } from '#protocols/zab/node/zxid.ts';
import { transactions } from './en-phrases.ts';

type Nodes = readonly NodeId[];

/** Null stands for a transaction that is already part of a snapshot. */
type Txns = readonly (Txn | null)[];

/** How a candidate's history compares with those of the servers that switch to it. */
export type Merit = 'newer' | 'equal' | 'mixed' | 'zxid-only' | 'applied-only';

/** What a leader sends to one learner before NEWLEADER. */
export interface Transfer {
  readonly learner: NodeId;
  readonly kind: SyncKind;
  readonly txns: readonly Txn[];
}

function content(txn: Txn | null): string {
  if (txn === null || txn.kind === 'change') return 'a transaction';
  if (isPlaceholder(txn)) return `proposal ${zxidText(txn.zxid)}`;
  if (txn.kind === 'set') return `${txn.key} = ${txn.value}`;
  if (txn.kind === 'delete') return `the deletion of ${txn.key}`;
  if (txn.kind === 'session') return `a session for ${txn.client}`;
  const command = commandText(keyValueText(txn.command));
  return txn.kind === 'error' ? `the failure of ${command}` : command;
}

const contents = (txns: Txns): string => (txns.length > 2 ? transactions(txns.length) : joinList(txns.map(content)));
const them = ({ length }: readonly unknown[]): string => (length > 1 ? 'them' : 'it');
const their = ({ length }: Nodes): string => (length > 1 ? 'their' : 'its');
const request = (client: NodeId, command: string | null): string =>
  `${client}’s ${command === null ? 'request' : requestText(command)}`;
/** An observer cannot start an election. */
const elect = (nodes: Nodes, hasObserver: boolean): string =>
  hasObserver
    ? `${nodes.length > 1 ? 'look' : 'looks'} for a leader`
    : `${nodes.length > 1 ? 'start' : 'starts'} an election`;
const responds = (clients: Nodes): string => (clients.length === 0 ? '' : ` and responds to ${nodeList(clients)}`);

const MERITS: { readonly [merit in Merit]: string } = {
  newer: 'whose history is more recent',
  equal: 'which has an equally recent history and a higher id',
  mixed: 'whose history is at least as recent',
  'applied-only': 'ignoring transactions that are logged but not yet applied',
  'zxid-only': 'comparing only the last transactions and the ids',
};

function synchronises(leader: NodeId, transfers: readonly Transfer[]): string {
  const learners = (some: readonly Transfer[]): string => nodeList(some.map(({ learner }) => learner));
  const of = (kind: SyncKind): readonly Transfer[] => transfers.filter((one) => one.kind === kind);
  const diffs = of('DIFF').filter(({ txns }) => txns.length > 0);
  const level = of('DIFF').filter(({ txns }) => txns.length === 0);
  const isAlike = diffs.every(({ txns }) => txns.length === diffs[0]!.txns.length);
  const parts = [
    ...(diffs.length === 0
      ? []
      : [`${isAlike ? contents(diffs[0]!.txns) : 'missing transactions'} to ${learners(diffs)} (DIFF)`]),
    ...(of('TRUNC').length === 0 ? [] : [`an order to truncate to ${learners(of('TRUNC'))} (TRUNC)`]),
    ...(of('SNAP').length === 0 ? [] : [`a snapshot to ${learners(of('SNAP'))} (SNAP)`]),
  ];
  if (parts.length === 0)
    return `No transaction is missing on ${learners(level)}, so ${leader} sends an empty DIFF and then NEWLEADER.`;
  return `${leader} sends ${joinList(parts)}, and then NEWLEADER${level.length === 0 ? '' : ` to ${learners(transfers)}`}.`;
}

const en = {
  heartbeats: 'The leader and its followers exchange heartbeats (PING) to detect failures.',
  names: {
    notification: 'Vote (election)',
    elected: 'Elected',
    joins: 'Join (election)',
    leaderLost: 'Leader lost',
    followerLost: 'Follower lost',
    stepDown: 'Step down',
    timeout: 'Timeout',
    followerInfo: 'FOLLOWERINFO (discovery)',
    leaderInfo: 'LEADERINFO (discovery)',
    ackEpoch: 'ACKEPOCH (discovery)',
    newLeader: 'NEWLEADER (synchronisation)',
    trunc: 'TRUNC (synchronisation)',
    ackNewLeader: 'ACK (synchronisation)',
    upToDate: 'UPTODATE (synchronisation)',
    request: 'REQUEST (broadcast)',
    proposal: 'PROPOSAL (broadcast)',
    ack: 'ACK (broadcast)',
    commit: 'COMMIT (broadcast)',
    delivery: 'Delivery (broadcast)',
    inform: 'INFORM (broadcast)',
    catchUp: 'Catch-up',
    connecting: 'Connection attempt',
    connectionRefused: 'Connection refused',
    turnedAway: 'Request refused',
    duplicate: 'Duplicate request',
    read: 'Read',
    snapshot: 'Snapshot',
    sync: 'SYNC',
    disconnected: 'Outcome unknown',
  },
  epoch: (epoch: number) => `epoch ${epoch}`,
  leader: 'the leader',
  mustSynchronise: (nodes: readonly NodeId[]) =>
    `${nodeList(nodes)} are a majority, but writes can commit only after a quorum has synchronised with a leader.`,
  willStepDown: (node: NodeId, epoch: number) =>
    `${node} still acts as the leader of epoch ${epoch}, but has lost its quorum and will step down.`,

  switchesVote: (nodes: Nodes, candidate: NodeId, merit: Merit) =>
    `${does(nodes, 'switches its vote', 'switch their votes')} to ${candidate}, ${MERITS[merit]}.`,
  whyVotes:
    'Each server first votes for itself, and then for any better candidate that it hears of: the newest epoch wins, then the latest transaction, then the highest id.',
  resendsVote: (nodes: Nodes, reachesQuorum: boolean) =>
    `${does(nodes, 'resends its vote', 'resend their votes')}, ${reachesQuorum ? 'having found no leader yet' : 'but cannot reach a quorum'}.`,
  asksWhoLeads: (nodes: Nodes) => `${does(nodes, 'asks', 'ask')} again who leads. Observers do not vote.`,
  wins: (leader: NodeId, followers: Nodes) =>
    `${leader} has a quorum of votes and is elected.${followers.length === 0 ? '' : ` ${does(followers, 'contacts', 'contact')} it.`}`,
  whyWins: 'The winner is only a prospective leader. It serves no client until a quorum accepts its epoch and history.',
  follows: (nodes: Nodes, leader: NodeId, isReachable: boolean) =>
    `${does(nodes, 'sees', 'see')} a quorum of votes for ${leader}${isReachable ? ` and ${nodes.length > 1 ? 'contact' : 'contacts'} it` : ', but cannot reach it'}.`,
  joins: (nodes: Nodes, leader: NodeId) =>
    nodes.includes(leader)
      ? `${leader} learns that a quorum has already elected it.`
      : `${does(nodes, 'hears', 'hear')} that a quorum has already chosen ${leader}, and ${nodes.length > 1 ? 'contact' : 'contacts'} it.`,
  cannotJoin: (node: NodeId, leader: NodeId) =>
    `${node} hears that a quorum has chosen ${leader}. With the rule off, it does not join, because their votes differ in round or zxid.`,
  losesConnection: (nodes: Nodes, leader: NodeId, hasObserver: boolean) =>
    `${does(nodes, 'loses', 'lose')} ${their(nodes)} connection to ${leader} and ${elect(nodes, hasObserver)}.`,
  hearsNothing: (nodes: Nodes, leader: NodeId, millis: number, hasObserver: boolean) =>
    `${does(nodes, 'has', 'have')} heard nothing from ${leader} for ${millis} ms, and ${elect(nodes, hasObserver)}.`,
  cannotConnect: (nodes: Nodes, leader: NodeId, hasObserver: boolean) =>
    `${does(nodes, 'gives', 'give')} up connecting to ${leader} and ${elect(nodes, hasObserver)}.`,
  takesTooLong: (nodes: Nodes, millis: number, hasObserver: boolean) =>
    `${does(nodes, 'has', 'have')} not reached the broadcast phase after ${millis} ms, and ${elect(nodes, hasObserver)}.`,
  dropsLearners: (leader: NodeId, learners: Nodes) =>
    `${leader} has heard nothing from ${nodeList(learners, 'or')} for too long, and disconnects ${them(learners)}.`,
  lacksQuorum: (leader: NodeId) =>
    `${leader} no longer has a quorum of followers, so it steps down and starts an election.`,
  counterFull: (leader: NodeId) =>
    `${leader} has used up the transaction numbers of its epoch, so it steps down and starts an election.`,

  tooEarly: (nodes: Nodes, leader: NodeId) =>
    `${nodeList(nodes)} contacted ${leader} before ${leader} had finished its election, and will try again.`,
  refused: (nodes: Nodes, leader: NodeId, wasRefused: boolean) =>
    wasRefused
      ? `${nodeList(nodes)} contacted ${leader}, which did not consider itself the leader, and will try again.`
      : `${nodeList(nodes)} cannot connect to ${leader} and will try again.`,
  fallsShort: (leader: NodeId, have: number, need: number) =>
    `Counting itself, ${leader} has ${have} of the ${need} servers that it needs, and cannot reach a quorum.`,
  proposesEpoch: (leader: NodeId, others: Nodes, epoch: number) =>
    others.length === 0
      ? `${leader} is a quorum by itself, and chooses epoch ${epoch}.`
      : `Once ${does(others, 'has', 'have')} connected, ${leader} has enough followers and proposes epoch ${epoch}.`,
  whyEpoch:
    'Each leader has its own epoch, one higher than any that these servers have accepted. In the paper, FOLLOWERINFO is called CEPOCH, and LEADERINFO is called NEWEPOCH.',
  acceptsEpoch: (nodes: Nodes, leader: NodeId, epoch: number) =>
    `${does(nodes, 'accepts', 'accept')} epoch ${epoch} and ${nodes.length > 1 ? 'tell' : 'tells'} ${leader} where ${their(nodes)} ${nodes.length > 1 ? 'histories end' : 'history ends'}.`,
  whyAccepts: 'A server that has accepted an epoch refuses the leaders of all older ones.',
  countsObservers: (observers: Nodes) =>
    `With the rule off, it counts the ${observers.length > 1 ? 'observers' : 'observer'} ${nodeList(observers)}.`,
  establishesAlone: 'With the rule off, it adopts the epoch before any other server has accepted it.',
  refusesEpoch: (node: NodeId, leader: NodeId, epoch: number, accepted: number) =>
    `${node} has already accepted epoch ${accepted}, so it refuses ${leader}’s epoch ${epoch} and starts an election.`,
  abdicates: (leader: NodeId, learner: NodeId) =>
    `${learner} has a more recent history than ${leader}, so ${leader} steps down and starts an election.`,
  establishes: (leader: NodeId, epoch: number) => `${leader} makes epoch ${epoch} its current epoch.`,

  synchronises,
  whySynchronises: (epoch: number, acks: Nodes) =>
    `${does(acks, 'has', 'have')} accepted epoch ${epoch}, so the leader’s history becomes the start of that epoch.`,
  truncates: (node: NodeId, leader: NodeId, txns: Txns) =>
    `${node} deletes ${shortList(txns.map(content))} from its log, because ${leader}’s history does not include ${them(txns)}.`,
  truncatesUncommitted: (node: NodeId, leader: NodeId, txns: Txns) =>
    `${node} deletes ${shortList(txns.map(content))} from its log, because ${leader} has not committed ${them(txns)} yet and sends ${them(txns)} again.`,
  losesToSnapshot: (nodes: Nodes, leader: NodeId, txns: Txns) =>
    `${does(nodes, 'installs', 'install')} ${leader}’s snapshot and ${nodes.length > 1 ? 'discard' : 'discards'} ${shortList(txns.map(content))}, because ${leader}’s history does not include ${them(txns)}.`,
  keepsStrays: (node: NodeId, leader: NodeId, txns: Txns) =>
    `${node} acknowledges ${leader} as the leader, but keeps ${shortList(txns.map(content))}, which ${leader}’s history does not include.`,
  acksUnsynced: (nodes: Nodes, leader: NodeId) =>
    `With the rule off, ${does(nodes, 'acknowledges', 'acknowledge')} ${leader}’s history before it is on disk.`,
  writesEpochFirst: (nodes: Nodes, leader: NodeId, epoch: number) =>
    `With the rule off, ${does(nodes, 'writes', 'write')} epoch ${epoch} to disk first, and only then ${leader}’s history.`,
  keepsSnapshotInMemory: (nodes: Nodes, leader: NodeId) =>
    `With the rule off, ${does(nodes, 'keeps', 'keep')} ${leader}’s snapshot only in memory.`,
  adoptsHistory: (nodes: Nodes, leader: NodeId, epoch: number) =>
    `${does(nodes, 'adopts', 'adopt')} ${leader}’s history and ${nodes.length > 1 ? 'acknowledge' : 'acknowledges'} ${leader} as the leader of epoch ${epoch}.`,
  /** `last` is the end of the history, if the leader had not delivered it before. */
  beginsBroadcast: (leader: NodeId, epoch: number, last: Txn | null) =>
    last === null
      ? `A quorum has ${leader}’s history, so ${leader} is the established leader of epoch ${epoch} and serves clients.`
      : `A quorum has ${leader}’s history, so ${leader} commits all of it, including ${content(last)}, and leads epoch ${epoch}.`,
  whyInherits:
    'A new leader cannot know which of its last transactions the old one had committed, so it commits them all.',
  upToDate: (leader: NodeId, learner: NodeId) =>
    `${leader} tells ${learner} that it is up to date and may serve clients.`,

  triesUnreachable: (client: NodeId, node: NodeId) => `${client} tries to connect to ${node}, but cannot reach it.`,
  refusesConnection: (node: NodeId, client: NodeId) =>
    `${node} refuses ${client}’s connection, because it is not in the broadcast phase.`,
  turnsAway: (node: NodeId, client: NodeId, command: string | null) =>
    `${node} refuses ${request(client, command)}, because it is not in the broadcast phase.`,
  forwards: (node: NodeId, client: NodeId, command: string | null, leader: NodeId) =>
    `${node} forwards ${request(client, command)} to its leader, ${leader}.`,
  proposes: (leader: NodeId, txn: Txn | null, zxid: Zxid, to: Nodes) =>
    `${leader} logs ${content(txn)} as transaction ${counterOf(zxid)} of epoch ${epochOf(zxid)}${to.length === 0 ? '' : ` and proposes it to ${nodeList(to)}`}.`,
  forwardsAll: (node: NodeId, clients: Nodes) => `${node} forwards the requests of ${nodeList(clients)} to its leader.`,
  proposesAll: (leader: NodeId, txns: Txns, to: Nodes) =>
    `${leader} logs ${writeList(txns.map(content))}, in that order${to.length === 0 ? '' : `, and proposes them to ${nodeList(to)}`}.`,
  whyZxid: (zxid: Zxid) =>
    `The epoch and the number form the transaction’s id, or zxid, which is written ${zxidText(zxid)}.`,
  logs: (nodes: Nodes, txn: Txn | null, hasAcked: boolean) =>
    `${does(nodes, 'logs', 'log')} ${content(txn)} and ${hasAcked ? `${nodes.length > 1 ? 'acknowledge' : 'acknowledges'} it` : 'will acknowledge it once it is on disk'}.`,
  logsAll: (node: NodeId, txns: Txns) => `${node} logs ${writeList(txns.map(content))}.`,
  commits: (leader: NodeId, acks: Nodes, txn: Txn | null, further: number, clients: Nodes) =>
    `${does(acks, 'has', 'have')} logged ${content(txn)}, so ${leader} commits it${further === 0 ? '' : ` and ${further} more`}${responds(clients)}.`,
  commitsAll: (leader: NodeId, txns: Txns, clients: Nodes) =>
    `A quorum has logged ${writeList(txns.map(content))}, so ${leader} commits them${responds(clients)}.`,
  commitsOutOfOrder: (leader: NodeId, txn: Txn | null, earlier: Txn | null) =>
    `With the rule off, ${leader} commits ${content(txn)} before ${content(earlier)}, which it proposed first.`,
  proposesAgain: (leader: NodeId, client: NodeId, txn: Txn | null) =>
    `With the rule off, ${leader} treats ${client}’s repeated request as a new one, and proposes ${content(txn)}.`,
  overflows: (leader: NodeId, last: Zxid, zxid: Zxid) =>
    `With the rule off, ${leader}’s counter overflows into the epoch: transaction ${zxidText(zxid)} follows ${zxidText(last)} without an election.`,
  findsGap: (nodes: Nodes, zxid: Zxid, last: Zxid) =>
    `${does(nodes, 'receives', 'receive')} transaction ${zxidText(zxid)} after ${zxidText(last)}, having missed what came between.`,
  delivers: (nodes: Nodes, txn: Txn | null) =>
    `${does(nodes, 'learns', 'learn')} that ${content(txn)} is committed, and ${nodes.length > 1 ? 'apply' : 'applies'} it.`,
  informs: (leader: NodeId, observers: Nodes, txn: Txn | null) =>
    `${observers.length > 1 ? 'The observers' : 'The observer'} ${does(observers, 'learns', 'learn')} from ${leader} that ${content(txn)} is committed.`,
  repeatsResponse: (node: NodeId, client: NodeId) =>
    `${node} has already applied ${client}’s request, so it does not execute it again.`,
  disconnected: (client: NodeId, server: NodeId, command: string) =>
    `${client}’s connection to ${server} fails, so it cannot tell whether its ${requestText(command)} took effect.`,

  finishesFuzzySnapshot: (nodes: Nodes, zxid: Zxid, through: Zxid) =>
    `${does(nodes, 'finishes', 'finish')} a fuzzy snapshot. The copying began after transaction ${zxidText(zxid)}, so it may or may not include the changes up to ${zxidText(through)}.`,
  loadsFuzzySnapshot: (zxid: Zxid) =>
    `It loads its fuzzy snapshot and must replay the log after ${zxidText(zxid)}, although the snapshot may already have some of those changes.`,
  snapshotsWholeLog: (zxid: Zxid) =>
    `With the rule off, it takes a snapshot of its whole log, up to ${zxidText(zxid)}.`,
  skipsSync: (node: NodeId, client: NodeId) =>
    `With the rule off, ${node} skips ${client}’s sync() and serves the read from its own state.`,
  readsLocally: (node: NodeId, client: NodeId) =>
    `${node} serves ${client}’s read from its own state, without asking any other server.`,
  asksSync: (node: NodeId, client: NodeId, leader: NodeId) =>
    `Before it serves ${client}’s read, ${node} asks ${leader} to respond once all earlier proposals are committed.`,
  syncWaits: (leader: NodeId, client: NodeId) =>
    `${leader} holds back ${client}’s sync() until its outstanding proposals are committed.`,
  readsAfterSync: (node: NodeId, client: NodeId) =>
    `${node} has all that its leader had committed before ${client}’s sync(), and serves the read.`,

  chapters: {
    start: 'The servers start. Each votes for itself and sends its vote to the others.',
    write: 'The ensemble is ready, and a client writes.',
    beforeCrash: 'The ensemble elects a leader and commits a write.',
    crash: 'The leader crashes, and the others begin a new epoch.',
    newLeader: 'The new leader takes writes without the old one.',
    rejoin: 'The old leader returns as a follower.',
    halfWay: 'A link fails, so the leader’s next proposal reaches only n1.',
    orphaned: 'The leader crashes before n1’s acknowledgement arrives, so x = 2 is not committed.',
    survives: 'The write that was never acknowledged to c1 has taken effect.',
  },
};

export type ZabStoryStrings = typeof en;

export const zabStoryStrings = defineStrings('zabStory', en);
