/** English labels for nodes, messages, panels and the legend. */
import { plural, quantity } from '#base/english.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Notification, Packet, Role, SyncKind } from '#protocols/zab/node/state.ts';
import { epochOf, counterOf, isEpochStart, NO_ZXID, zxidText, type Zxid } from '#protocols/zab/node/zxid.ts';
import { asTyped, titledTexts } from '#protocols/shared/kit/strings/texts.ts';
import { following, list, transactions, zxid } from './en-phrases.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';

type Nodes = readonly NodeId[];

const need = (needed: number) => `${quantity(needed, 'is', 'are')} needed`;

export const englishView = {
  none: '–',
  roles: {
    LOOKING: 'looking',
    FOLLOWING: 'following',
    LEADING: 'leading',
    OBSERVING: 'observing',
    STOPPED: 'stopped',
    down: 'down',
  },
  phases: titledTexts({
    ELECTION: `Election
      Fast leader election: servers exchange votes until a quorum agrees.`,
    DISCOVERY: `Discovery
      The elected server asks a quorum for the highest epoch that it has accepted, and proposes the next one.`,
    SYNCHRONIZATION: `Sync
      The leader sends its history to its learners using DIFF, TRUNC or SNAP.`,
    BROADCAST: `Broadcast
      A quorum has acknowledged the leader’s history. Servers serve clients; transactions are proposed, acknowledged and committed.`,
  }),
  fields: {
    ...asTyped('acceptedEpoch', 'currentEpoch', 'history', 'snapshot', 'state', 'zabState', 'vote', 'lastLogged'),
    ...asTyped('lastProcessed', 'lastCommitted', 'leader', 'recvset', 'outofelection', 'packetsNotCommitted'),
    ...asTyped('packetsCommitted'),
    logicalclock: 'logicalclock (round)',
    synced: 'synced to disk up to',
    newEpoch: 'new epoch',
    connecting: 'connectingFollowers',
    electing: 'electingFollowers',
    newLeaderAcks: 'NEWLEADER acks',
    forwarding: 'forwarding to',
    outstanding: 'outstandingProposals',
    syncs: 'waiting sync() calls',
    waiting: 'waiting clients',
    store: 'state machine',
  },
  /** Short labels for messages in flight. */
  labels: {
    ...asTyped('DIFF', 'TRUNC', 'SNAP', 'NEWLEADER', 'UPTODATE'),
    Notification: ({ state, leader, zxid: last }: Notification) => {
      if (state !== 'LOOKING') return `leader ${leader}`;
      return last === NO_ZXID ? `vote ${leader}` : `vote ${leader} ${zxidText(last)}`;
    },
    ConnectRequest: 'connect',
    ConnectResponse: ({ accepted }: { readonly accepted: boolean }): string => (accepted ? 'connected' : 'not serving'),
    FOLLOWERINFO: 'follower',
    OBSERVERINFO: 'observer',
    LEADERINFO: 'epoch',
    ACKEPOCH: 'ack epoch',
    PROPOSAL: 'propose',
    COMMIT: 'commit',
    INFORM: 'inform',
    ACK: ({ zxid: id }: Packet<'ACK'>) => (isEpochStart(id) ? `✓ NEWLEADER ${epochOf(id)}` : `✓ ${zxidText(id)}`),
    PING: 'ping',
    REQUEST: 'request',
    SYNC: 'sync',
    EXPIRED: 'session expired',
    REFUSED: 'try again',
  },
  tabs: { phases: 'Phases', history: 'History', leader: 'Leader', reads: 'Reads' },
  panels: {
    phases: { title: 'Phases', empty: '' },
    votes: { title: 'Votes', empty: 'No server is up.' },
    history: { title: 'History', empty: 'No transactions yet.' },
    synchronisation: { title: 'Synchronisation', empty: 'No server has been synchronised yet.' },
    learners: { title: 'Learners', empty: 'There is no leader, or no learner is connected to it.' },
    proposals: {
      title: 'Outstanding proposals',
      empty: 'There is no leader, or the newest leader has no outstanding proposals.',
    },
    reads: { title: 'Reads without sync()', empty: 'No server is up.' },
    machines: { title: 'State machines', empty: 'No transactions have been delivered yet.' },
  },
  columns: {
    ...asTyped('server', 'round', 'learner', 'stage', 'sync', 'zxid', 'transaction', 'delivered'),
    ...asTyped('contents', 'snapshot', 'sessions'),
    heard: 'last heard',
    ownVote: 'votes for',
    lastZxid: 'last zxid',
    acked: 'acked up to',
    acks: 'acknowledged by',
  },
  /** What a server is doing or waiting for, as shown in the Phases panel. */
  standing: {
    down: (acceptedEpoch: number, currentEpoch: number) =>
      `down; its disk has acceptedEpoch ${acceptedEpoch}, currentEpoch ${currentEpoch} and its history`,
    stopped: (last: Zxid, currentEpoch: number, acceptedEpoch: number) =>
      `refuses to start: transactions up to ${zxid(last)}, currentEpoch ${currentEpoch} and acceptedEpoch ${acceptedEpoch} contradict each other`,
    asksWhoLeads: 'asking who leads; an observer has no vote',
    voting: (leader: NodeId, peerEpoch: number, last: Zxid, supporters: Nodes, needed: number) =>
      `voting for ${leader} (epoch ${peerEpoch}, ${zxidText(last)}); ${supporters.length} of ${needed} votes needed: ${list(supporters)}`,
    finalizing: (leader: NodeId, supporters: Nodes) =>
      `${list(supporters)} vote for ${leader}; waiting for a better vote`,
    connecting: (leader: NodeId, attempt: number) =>
      `connecting to ${leader}${attempt > 1 ? `, attempt ${attempt}` : ''}`,
    waitsForEpoch: (leader: NodeId) => `FOLLOWERINFO sent; waiting for ${leader} to propose an epoch`,
    waitsForSync: (leader: NodeId, epoch: number) =>
      `epoch ${epoch} acknowledged; waiting to synchronise with ${leader}`,
    synchronising: (kind: SyncKind, leader: NodeId, txns: string, reason: string | null) =>
      `${kind} from ${leader}${txns === '' ? '' : `: ${txns}`}${reason === null ? '' : `, because ${reason}`}`,
    waitsForUpToDate: (kind: SyncKind, leader: NodeId, reason: string | null) =>
      `NEWLEADER acknowledged; waiting for UPTODATE from ${leader}${reason === null ? '' : `. It received ${kind}, because ${reason}`}`,
    serving: (leader: NodeId, behind: number) =>
      `following ${leader} and serving clients${behind === 0 ? '' : `; ${transactions(behind)} logged but not committed`}`,
    gathers: (connected: Nodes, needed: number) =>
      `waiting for a quorum to connect; connected: ${list(connected)} (${need(needed)})`,
    proposedEpoch: (epoch: number, acks: Nodes, needed: number) =>
      `proposing epoch ${epoch}; acknowledged by ${list(acks)} (${need(needed)})`,
    synchronises: (acks: Nodes, needed: number) =>
      `synchronising its learners; NEWLEADER acknowledged by ${list(acks)} (${need(needed)})`,
    leads: (followers: Nodes, outstanding: number) =>
      `leader; learners: ${list(followers, 'none')}${outstanding === 0 ? '' : `; ${quantity(outstanding, 'proposal')} outstanding`}`,
    quorum: (needed: number, voters: number, observers: Nodes) =>
      `A quorum is ${needed} of ${voters} voters.${observers.length === 0 ? '' : ` ${list(observers)} ${plural(observers.length, 'is an observer and does', 'are observers and do')} not vote.`}`,
    noQuorumUp: (up: number, needed: number) =>
      `Only ${quantity(up, 'voter is', 'voters are')} up, but ${need(needed)}: nothing can be committed.`,
  },
  votes: {
    vote: (leader: NodeId, peerEpoch: number, last: Zxid) => `${leader} (${peerEpoch}; ${zxidText(last)})`,
    observer: 'none (observer)',
    inRound: (text: string, round: number) => `${text}, round ${round}`,
    decided: (text: string, state: Role) =>
      `${text}, ${state === 'LEADING' ? 'leading' : state === 'OBSERVING' ? 'observing' : 'following'}`,
  },
  log: {
    cell: (position: number, id: Zxid, text: string) =>
      `transaction ${position}, zxid ${epochOf(id)}.${counterOf(id)}${text && `: ${text}`}`,
    snapshot: (id: Zxid, through: Zxid) =>
      through > id
        ? `fuzzy snapshot at ${zxid(id)}, with changes from transactions up to ${zxid(through)}`
        : `snapshot at ${zxid(id)}`,
    purged: (id: Zxid) => `the log up to ${zxid(id)} is purged`,
    began: (epoch: number, leader: NodeId, id: Zxid) =>
      id === NO_ZXID
        ? `${leader} began epoch ${epoch} with an empty history`
        : `${leader} began epoch ${epoch} with a history up to ${zxid(id)}`,
    waitsForAcks: (id: Zxid, acks: Nodes, needed: number) =>
      `${acks.length === 0 ? `${zxid(id)} has no acknowledgement yet` : `${zxid(id)} is acknowledged by ${list(acks)}`}; ${need(needed)}`,
    nothingOutstanding: (leader: NodeId, id: Zxid) =>
      id === NO_ZXID
        ? `${leader} knows of no committed transactions`
        : `${leader} has committed everything up to ${zxid(id)} and has no outstanding proposals`,
    truncates: (id: Zxid) =>
      id === NO_ZXID ? 'TRUNC: remove everything' : `TRUNC: remove everything after ${zxid(id)}`,
    gap: (id: Zxid, last: Zxid) => `${zxid(id)} does not directly follow ${zxid(last)}`,
    outsideOrder: (id: Zxid, earlier: Zxid) => `${zxid(id)} is committed before ${zxid(earlier)}`,
  },
  synchronisation: {
    source: 'LearnerHandler.java, syncFollower',
    decision: (leader: NodeId, learner: NodeId, kind: SyncKind, reason: string) =>
      `${leader} → ${learner}: ${kind}, because ${reason}.`,
    reason: syncReason,
  },
  leader: {
    stages: {
      connected: 'connected',
      informed: 'LEADERINFO sent',
      acked: 'epoch acknowledged',
      syncing: 'synchronising',
      synced: 'synchronised',
      serving: 'serving clients',
    },
    heard: (halfTicks: number) => (halfTicks <= 0 ? 'now' : quantity(halfTicks, 'half tick ago', 'half ticks ago')),
    acks: (acks: Nodes, needed: number) => `${list(acks)} (${acks.length} of ${needed})`,
  },
  reads: {
    source: 'ZooKeeper (USENIX ATC 2010) §4.4',
    upToDate: (node: NodeId, id: Zxid) =>
      `${node} has delivered everything that is committed${id === NO_ZXID ? '' : `, up to ${zxid(id)}`}: a read is up to date.`,
    behind: (node: NodeId, count: number, id: Zxid, committed: Zxid, syncs: boolean) =>
      `${node} is ${transactions(count)} behind (${zxidText(id)}; committed: ${zxidText(committed)}): a read may be stale${syncs ? ' without sync()' : ', even after sync()'}.`,
    cutOff: (node: NodeId, epoch: number, newest: number, count: number, syncs: boolean) =>
      `${node} still serves clients in epoch ${epoch}, but epoch ${newest} has begun${count === 0 ? '' : ` and is ${transactions(count)} ahead`}: a read may be stale, ${syncs ? 'and sync() cannot complete there' : 'even after sync()'}.`,
    lost: (node: NodeId, count: number, id: Zxid, committed: Zxid) =>
      `${node} is the leader with transactions up to ${zxidText(id)}, although ${zxidText(committed)} was committed: ${transactions(count)} ${plural(count, 'is', 'are')} lost, even for reads after sync().`,
    outOfOrder: (node: NodeId, id: Zxid, earlier: Zxid) =>
      `${node} is the leader and has delivered ${zxidText(earlier)} before ${zxidText(id)}: a read may see a different order than on other servers.`,
    looking: (node: NodeId) => `${node} is looking for a leader and is not serving clients.`,
    synchronising: (node: NodeId) => `${node} is not synchronised yet and is not serving clients.`,
    down: (node: NodeId) => `${node} is down.`,
  },
  legend: {
    leading: 'leader, elected or established',
    following: 'follower that serves clients',
    seeking: 'looking for a leader',
    learning: 'observer: receives committed transactions but does not vote',
    match: 'acknowledged up to here',
    next: 'the transaction to send next',
    local: 'logged, not known to be committed',
    unsynced: 'not on disk yet',
    committed: 'committed, not delivered yet',
    applied: 'delivered',
    doomed: 'a different transaction was committed at this position',
  },
};

/** A clause that explains why a leader chose this synchronisation method. */
function syncReason({ kind, why, peerZxid, zxid: to, txns, lastProcessed, max }: NoteParams['sync-chosen']): string {
  const rest = txns === 0 ? '' : `; ${following(txns)}`;
  const bound = kind === 'TRUNC' ? to : max;
  const peer = `its last zxid ${zxid(peerZxid)} is`;
  const notThere = `${peer} not in the leader’s log`;
  const [otherEpoch, cut] = [
    `${notThere}, and the next transaction there is from another epoch`,
    `${notThere}: TRUNC ${bound === NO_ZXID ? 'of its whole log' : `after ${zxid(bound)}`}${rest}`,
  ];
  const epochStart = `${peer} the start of an epoch rather than a transaction${rest}`;
  const reasons: { readonly [reason in typeof why]: string } = {
    S1: peerZxid === NO_ZXID ? 'neither has any transactions' : `both histories end at ${zxid(peerZxid)}`,
    S2: bound === NO_ZXID ? `${notThere}, which is empty` : `${peer} after ${zxid(bound)}, the leader’s last one`,
    'S3-diff': `${peer} within the leader’s log${rest}`,
    'S3-trunc': cut,
    'S3-snap': otherEpoch,
    'S3-start': epochStart,
    'S4-diff': `${peer} within the leader’s log file${rest}`,
    'S4-trunc': cut,
    'S4-snap': otherEpoch,
    'S4-start': epochStart,
    S5: `its last zxid ${peerZxid === NO_ZXID ? '(none)' : zxid(peerZxid)} is older than the leader’s log; the whole state at ${zxid(lastProcessed)} is sent`,
  };
  return reasons[why];
}

export type ViewStrings = typeof englishView;
