/**
 * A learner: it connects, promises an epoch, is brought in line with its leader (Learner.java, connectToLeader,
 * registerWithLeader and syncWithLeader), and then logs and delivers what it is sent (Follower.java and Observer.java).
 */
import type { NodeId } from '#model/protocol.ts';
import { deliver, deliverUpTo } from './deliver.ts';
import { ackProposals, logTxns, startSync } from './disk.ts';
import { appended, deliveredBy, isSuccessor, truncated, txnAt, txnsAfter } from './history.ts';
import { isObserver } from './settings.ts';
import type { ServerTurn } from './server-turn.ts';
import type { Packet, Sync, SyncKind } from './state.ts';
import type { Txn } from './txn.ts';
import { epochOf, zxidOf, type Zxid } from './zxid.ts';

/** connectToLeader: so many tries. */
const ATTEMPTS = 5;

export function startFollowing(turn: ServerTurn, leader: NodeId): void {
  const { state } = turn;
  state.role = isObserver(state.env, state.env.self) ? 'OBSERVING' : 'FOLLOWING';
  state.phase = 'DISCOVERY';
  state.following = { leader, attempts: 0, connected: false, newEpoch: null, sync: null };
  turn.setTimer('init', turn.ticks('initLimit'));
  connect(turn);
}

/** D1. */
function connect(turn: ServerTurn): void {
  const { role, acceptedEpoch, following } = turn.state;
  const { leader, attempts } = following!;
  turn.setFollowing({ attempts: attempts + 1 });
  turn.note('connects', { leader, acceptedEpoch, attempt: attempts + 1 });
  turn.send(leader, { type: role === 'OBSERVING' ? 'OBSERVERINFO' : 'FOLLOWERINFO', acceptedEpoch });
}

export function onConnectTimer(turn: ServerTurn): void {
  if (turn.state.following?.connected === false) connect(turn);
}

/** Nobody leads there, or not yet: its own election may take a moment longer. */
export function onRefused(turn: ServerTurn): void {
  const { leader, attempts, connected } = turn.state.following!;
  if (connected) return;
  if (attempts >= ATTEMPTS) return turn.giveUp('gives-up-connecting', { leader, attempts });
  turn.note('connects-again', { leader, attempt: attempts });
  turn.setTimer('connect', Math.ceil(turn.numberSetting('tickTime') / 2));
}

/** The connection to the leader is lost. */
export function onLeaderLost(turn: ServerTurn): void {
  const { leader, connected } = turn.state.following!;
  if (connected) turn.giveUp('gives-up-leader-gone', { leader });
  else onRefused(turn);
}

/** The leader has said something: as long as it does, it is followed (syncLimit). */
export function leaderAnswered(turn: ServerTurn): void {
  if (!turn.state.following!.connected) {
    turn.setFollowing({ connected: true });
    turn.cancelTimer('connect');
  }
  if (turn.state.phase === 'BROADCAST') turn.setTimer('read', turn.ticks('syncLimit'));
}

/** B5: the follower's half. */
export function onReadTimer(turn: ServerTurn): void {
  const { following } = turn.state;
  if (following !== null)
    turn.giveUp('gives-up-leader-silent', { leader: following.leader, after: turn.ticks('syncLimit') });
}

/** D3: an epoch is promised once, and never a smaller one after it. The promise is on disk before it is given. */
export function onLeaderInfo(turn: ServerTurn, leader: NodeId, { epoch }: Packet<'LEADERINFO'>): void {
  const { state } = turn;
  const { acceptedEpoch, currentEpoch, lastProcessed: lastZxid } = state;
  if (epoch < acceptedEpoch && turn.ruleOn('refuse-old-epoch'))
    return turn.giveUp('epoch-refused', { leader, epoch, acceptedEpoch });
  turn.setFollowing({ newEpoch: epoch });
  if (epoch === acceptedEpoch && turn.ruleOn('ack-epoch-once')) {
    turn.note('epoch-accepted-before', { leader, epoch });
    return turn.send(leader, { type: 'ACKEPOCH', currentEpoch: -1, lastZxid });
  }
  state.acceptedEpoch = epoch;
  turn.note('epoch-accepted', { leader, epoch, acceptedEpoch, currentEpoch, lastZxid });
  turn.send(leader, { type: 'ACKEPOCH', currentEpoch, lastZxid });
}

/** The first packet of the synchronisation. A log is cut at once; all else waits for NEWLEADER. */
export function onOpening(turn: ServerTurn, leader: NodeId, packet: Packet<SyncKind>): void {
  const { type: kind, zxid, txns } = packet;
  turn.state.phase = 'SYNCHRONIZATION';
  if (kind === 'TRUNC') truncate(turn, leader, zxid, txns);
  else turn.note(kind === 'DIFF' ? 'diff-received' : 'snap-received', { leader, zxid, txns: txns.length });
  const snapshot = packet.type === 'SNAP' ? packet.snapshot : null;
  const packetsCommitted = Math.max(zxid, txns.at(-1)?.zxid ?? 0);
  turn.setFollowing({ sync: { kind, snapshot, packetsNotCommitted: txns, packetsCommitted, acked: false } });
}

function truncate(turn: ServerTurn, leader: NodeId, zxid: Zxid, txns: readonly Txn[]): void {
  const { state } = turn;
  const cut = txnsAfter(state.log, zxid).map((txn) => txn.zxid);
  if (!turn.ruleOn('truncate')) return turn.note('truncate-skipped', { leader, zxid, kept: cut });
  turn.note('truncated', { leader, zxid, removed: cut, txns: txns.length });
  state.log = truncated(state.log, zxid);
  state.lastProcessed = turn.history();
  // Only a snapshot of what was never committed makes this necessary (ZOOKEEPER-1549).
  state.lastCommitted = Math.min(state.lastCommitted, state.lastProcessed, Math.max(zxid, state.log.base));
  turn.force();
}

/** S7: (a) the history on disk, (b) currentEpoch on disk, (c) the acknowledgement; in this order. */
export function onNewLeader(turn: ServerTurn, leader: NodeId, { zxid }: Packet<'NEWLEADER'>): void {
  const epoch = epochOf(zxid);
  const sync = turn.state.following!.sync!;
  const txns = sync.packetsNotCommitted;
  if (!turn.ruleOn('current-epoch-after-txns')) {
    turn.note('epoch-before-history', { leader, epoch, txns: txns.length });
    joinEpoch(turn, epoch);
  }
  const onDisk = acceptHistory(turn, leader, sync);
  joinEpoch(turn, epoch);
  turn.setFollowing({ sync: { ...sync, snapshot: null, packetsNotCommitted: [], acked: true } });
  turn.note('new-leader-accepted', { leader, epoch, lastZxid: turn.history(), txns: txns.length });
  if (!onDisk) turn.note('acked-before-disk', { leader, epoch, zxids: txns.map((txn) => txn.zxid) });
  turn.send(leader, { type: 'ACK', zxid: zxidOf(epoch, 0) });
  const uncommitted = txns.filter((txn) => txn.zxid > sync.packetsCommitted);
  if (onDisk) ackProposals(turn, uncommitted);
  else startSync(turn);
}

function joinEpoch(turn: ServerTurn, epoch: number): void {
  turn.state.currentEpoch = epoch;
  turn.state.updatingEpoch = false;
  turn.syncToDisk();
}

/** S7 (a). False: it is in memory only, which is what ZOOKEEPER-3911 was about. */
function acceptHistory(turn: ServerTurn, leader: NodeId, sync: Sync): boolean {
  const { state } = turn;
  const { snapshot, packetsNotCommitted: txns, packetsCommitted } = sync;
  state.updatingEpoch = turn.ruleOn('current-epoch-after-txns');
  if (snapshot !== null) {
    state.snapshot = snapshot;
    state.machine = snapshot.machine;
    state.lastCommitted = deliveredBy(snapshot);
    state.log = { base: snapshot.zxid, txns: [] };
  }
  state.log = appended(state.log, txns);
  state.lastProcessed = Math.min(turn.history(), packetsCommitted);
  const now = turn.ruleOn('ack-newleader-after-txns') || txns.length === 0;
  if (snapshot !== null && !turn.ruleOn('persist-snapshot'))
    turn.note('snapshot-not-persisted', { leader, zxid: snapshot.zxid });
  // In one piece: a snapshot alone may be less than what was on this disk before.
  else if (now) turn.force();
  else if (snapshot !== null) turn.forceSnapshot();
  return now;
}

/** S9: serve; then log and acknowledge what came after NEWLEADER, and deliver what is committed of all that. */
export function onUpToDate(turn: ServerTurn, leader: NodeId): void {
  const { state } = turn;
  const { newEpoch, sync } = state.following!;
  const epoch = newEpoch!;
  state.phase = 'BROADCAST';
  turn.setFollowing({ sync: null });
  // updateElectionVote: late servers must get the same answer from all (ZOOKEEPER-1732).
  state.vote = { ...state.vote, peerEpoch: epoch };
  turn.cancelTimer('init');
  turn.setTimer('read', turn.ticks('syncLimit'));
  turn.send(leader, { type: 'ACK', zxid: zxidOf(epoch, 0) });
  logTxns(turn, sync!.packetsNotCommitted);
  deliverUpTo(turn, sync!.packetsCommitted);
  turn.note('serves', { leader, epoch, delivered: state.lastCommitted });
  turn.claim('serves', { epoch, delivered: state.lastCommitted });
}

/** B2: the next one is logged; its acknowledgement follows when it is on disk. */
export function onProposal(turn: ServerTurn, from: NodeId, { txn }: Packet<'PROPOSAL'>): void {
  const { zxid } = txn;
  if (turn.state.following!.sync !== null) {
    turn.note('proposal-queued', { from, zxid });
    return queue(turn, txn);
  }
  if (!isNewProposal(turn, from, zxid)) return;
  turn.note('proposal-logged', { from, zxid });
  logTxns(turn, [txn]);
}

/** B4. */
export function onCommit(turn: ServerTurn, leader: NodeId, { zxid }: Packet<'COMMIT'>): void {
  const { log, following } = turn.state;
  if (following!.sync !== null) {
    turn.note('commit-queued', { leader, zxid });
    const packetsCommitted = Math.max(zxid, following!.sync.packetsCommitted);
    return turn.setFollowing({ sync: { ...following!.sync, packetsCommitted } });
  }
  const txn = txnAt(log, zxid);
  if (txn === null) return turn.giveUp('commit-unknown', { leader, zxid, lastZxid: turn.history() });
  turn.note('commit-learned', { leader, zxid });
  if (turn.ruleOn('commit-in-order')) deliverUpTo(turn, zxid);
  else deliver(turn, txn);
}

/** For observers: it is committed already, so it is logged and delivered in one. */
export function onInform(turn: ServerTurn, leader: NodeId, { txn }: Packet<'INFORM'>): void {
  const { zxid } = txn;
  turn.note('informed', { leader, zxid });
  if (turn.state.following!.sync !== null) return queue(turn, txn, zxid);
  if (!isNewProposal(turn, leader, zxid)) return;
  logTxns(turn, [txn]);
  deliverUpTo(turn, zxid);
}

/** Before NEWLEADER it belongs to the history that is being made; after it, to what is logged when UPTODATE comes. */
function queue(turn: ServerTurn, txn: Txn, packetsCommitted = turn.state.following!.sync!.packetsCommitted): void {
  const sync = turn.state.following!.sync!;
  turn.setFollowing({ sync: { ...sync, packetsCommitted, packetsNotCommitted: [...sync.packetsNotCommitted, txn] } });
}

/** Zab.tla, issue 2: what is there already is not logged again. A gap is logged all the same, as ZooKeeper does, with a warning. */
function isNewProposal(turn: ServerTurn, from: NodeId, zxid: Zxid): boolean {
  const lastZxid = turn.history();
  if (zxid <= lastZxid) turn.note('proposal-repeated', { from, zxid, lastZxid });
  else if (!isSuccessor(lastZxid, zxid)) turn.note('proposal-gap', { from, zxid, lastZxid });
  return zxid > lastZxid;
}
