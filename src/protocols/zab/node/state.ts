/**
 * ZAB's state, disk and messages, named as in ZooKeeper's code and Zab.tla. All of it is plain data. Transactions, logs
 * and snapshots are immutable and shared between states.
 */
import type { ClientDurable, ClientState } from '#protocols/shared/client/node/client.ts';
import { keyValueStore } from '#protocols/shared/client/node/key-value.ts';
import { initialMachine, type Machine } from '#protocols/shared/client/node/machine.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import type { Env, NodeId } from '#model/protocol.ts';
import { deliveredBy, lastLogged, type Log, type Snapshot } from './history.ts';
import type { Request, Txn } from './txn.ts';
import { epochOf, type Zxid } from './zxid.ts';

export type State = ServerState | ClientState;
export type Durable = ServerDurable | ClientDurable;

/** STOPPED means that the server's files contradict each other and it refuses to start (QuorumPeer.loadDataBase). */
export type Role = 'LOOKING' | 'FOLLOWING' | 'LEADING' | 'OBSERVING' | 'STOPPED';
/** The protocol phase. A server serves clients only in BROADCAST. */
export type Phase = 'ELECTION' | 'DISCOVERY' | 'SYNCHRONIZATION' | 'BROADCAST';

/** What a server keeps on disk. */
export interface ServerDurable {
  readonly kind: 'server';
  /** The acceptedEpoch file: the last epoch that the server accepted. */
  readonly acceptedEpoch: number;
  /** The currentEpoch file: the last epoch that the server joined. */
  readonly currentEpoch: number;
  /** The history, which consists of the snapshot and the log that follows it. */
  readonly log: Log;
  readonly snapshot: Snapshot;
  /**
   * The updatingEpoch file: true if the server has adopted an epoch's history but not yet updated currentEpoch
   * (ZOOKEEPER-1653).
   */
  readonly updatingEpoch: boolean;
  /** Only on a starting disk: the amount by which the typed counters of the snapshot's epoch were lowered. */
  readonly counterOffset?: number;
}

/** A vote in fast leader election. `electionEpoch` is the round in which it was cast. */
export type Vote = {
  readonly leader: NodeId;
  readonly zxid: Zxid;
  readonly peerEpoch: number;
  readonly electionEpoch: number;
};

/** A server's vote, and its role at that time. */
export type Ballot = Vote & { readonly state: Role };

/** The disk of a server that has never run. */
export function emptyDisk(env: Env, application = keyValueStore): ServerDurable {
  return {
    kind: 'server',
    acceptedEpoch: 0,
    currentEpoch: 0,
    log: { base: 0, txns: [] },
    snapshot: { zxid: 0, machine: initialMachine(application, env), through: 0 },
    updatingEpoch: false,
  };
}

export type ServerState = Readonly<ReturnType<typeof initialState>>;

/**
 * QuorumPeer.java, loadDataBase: the state is built only from the disk. The server has to learn again what was
 * committed.
 */
export function initialState(env: Env, disk: ServerDurable = emptyDisk(env)) {
  const { acceptedEpoch, log, snapshot } = disk;
  const lastZxid = lastLogged(disk);
  // ZOOKEEPER-1653: the server crashed between the two writes, so it has the history of an epoch that it has not joined
  // yet.
  const currentEpoch = disk.updatingEpoch ? Math.max(disk.currentEpoch, epochOf(lastZxid)) : disk.currentEpoch;
  return {
    kind: 'server' as const,
    env,
    role: 'LOOKING' as Role,
    phase: 'ELECTION' as Phase,
    acceptedEpoch,
    currentEpoch,
    /** The end of the log may not be on disk yet. See `synced`. */
    log,
    snapshot,
    updatingEpoch: false,
    /** The disk as it was last persisted or written. */
    disk,
    /** The last zxid in the log that has been synced to disk. */
    synced: lastZxid,
    /** While an fsync is in progress, the last transaction that it covers, and when it began. */
    syncing: null as { readonly zxid: Zxid; readonly began: number } | null,
    /** lastProcessedZxid: the zxid used in votes, and the point up to which a leader synchronises learners. */
    lastProcessed: lastZxid,
    /** The last transaction that was delivered to the state machine. */
    lastCommitted: deliveredBy(snapshot),
    machine: snapshot.machine,
    /** The round of the election (logicalclock). */
    round: 0,
    /** The proposed vote while LOOKING, and the winning vote afterwards. */
    vote: { leader: env.self, zxid: lastZxid, peerEpoch: currentEpoch, electionEpoch: 0 } as Vote,
    electing: null as Electing | null,
    following: null as Following | null,
    leading: null as Leading | null,
    /** A fuzzy snapshot in progress. */
    copying: null as SnapshotInProgress | null,
    /** Client requests that this server still has to reply to. */
    waiting: [] as readonly WaitingClient[],
    /** Clients that are connected to this server. */
    clients: [] as readonly NodeId[],
  };
}

/** The election state, which exists only while LOOKING. */
export interface Electing {
  /** The votes of this round, including this server's own. */
  readonly recvset: { readonly [id: NodeId]: Ballot };
  /** Votes from servers that are already following or leading. */
  readonly outofelection: { readonly [id: NodeId]: Ballot };
  /** How long the server waits before it resends its vote. It doubles each time. */
  readonly notTimeout: number;
  /** True while a quorum agrees with this server's vote and it is waiting for a better one. */
  readonly finalizing: boolean;
}

/** A learner's side of its connection to the leader (FOLLOWING and OBSERVING). */
export interface Following {
  readonly leader: NodeId;
  /** The number of connection attempts so far. */
  readonly attempts: number;
  /** False until the first message from the leader arrives. */
  readonly connected: boolean;
  /** The epoch that the leader proposed, or null if it has not proposed one yet. */
  readonly newEpoch: number | null;
  /** Set from DIFF, TRUNC or SNAP until UPTODATE. */
  readonly sync: Sync | null;
}

/** What a learner collects in the synchronisation phase. */
export interface Sync {
  readonly kind: SyncKind;
  /** The snapshot to write to disk when NEWLEADER arrives. */
  readonly snapshot: Snapshot | null;
  /** The transactions to log when NEWLEADER arrives or, after that, when UPTODATE arrives. */
  readonly packetsNotCommitted: readonly Txn[];
  /** The last zxid that UPTODATE will deliver. */
  readonly packetsCommitted: Zxid;
  /** True once NEWLEADER has been acknowledged. */
  readonly acked: boolean;
  /** Set if UPTODATE has arrived, but the learner is still delivering its history. */
  readonly isReplaying?: true;
}

export type SyncKind = 'DIFF' | 'TRUNC' | 'SNAP';

export type Leading = Readonly<ReturnType<typeof newLeaderState>>;

/** The initial leader-only state. */
export function newLeaderState(self: NodeId, acceptedEpoch: number, machine: Machine) {
  return {
    learners: {} as { readonly [id: NodeId]: Learner },
    /** connectingFollowers: the accepted epochs that learners have reported, plus the leader's own. */
    connecting: { [self]: acceptedEpoch } as { readonly [id: NodeId]: number },
    /** The proposed epoch, or null until a quorum has connected. */
    newEpoch: null as number | null,
    /** electingFollowers: the servers that have acknowledged that epoch. */
    electing: [] as readonly NodeId[],
    /** The servers that have acknowledged NEWLEADER. */
    newLeaderAcks: [] as readonly NodeId[],
    /** The last zxid of the history that the leader started with. */
    initial: 0,
    /** The last proposed zxid, or (epoch, 0) before the first proposal. */
    lastProposed: 0,
    /** outstandingProposals, oldest first. */
    outstanding: [] as readonly { readonly txn: Txn; readonly acks: readonly NodeId[] }[],
    /** The state machine after all proposals so far. New requests are turned into transactions based on it. */
    prepared: machine,
    /** Half ticks since the server became the leader. */
    tick: 0,
    /** sync() requests that wait for a transaction to be committed. */
    syncs: [] as readonly PendingSync[],
    /** The sequence number of each client's latest sync(). */
    lastSyncs: {} as { readonly [client: NodeId]: number },
  };
}

/** The leader's side of a connection to a learner (LearnerHandler). */
export interface Learner {
  readonly observer: boolean;
  /**
   * connected: nothing sent yet; informed: LEADERINFO sent; acked: ACKEPOCH received; syncing: NEWLEADER sent; synced:
   * it was acknowledged; serving: UPTODATE sent.
   */
  readonly stage: 'connected' | 'informed' | 'acked' | 'syncing' | 'synced' | 'serving';
  /** The values from the learner's ACKEPOCH. currentEpoch is -1 if it had already acknowledged this epoch. */
  readonly currentEpoch: number;
  readonly lastZxid: Zxid;
  /** How the learner was synchronised, or null if it has not been yet. */
  readonly sync: SyncKind | null;
  /** True if proposals and commits are sent to the learner. */
  readonly forwarding: boolean;
  /** The leader's half tick since which it has been waiting for the learner's next message. */
  readonly heard: number;
}

/**
 * A waiting sync() call. `after` is the proposal that must commit first. `via` is the learner that asked, or null for
 * the leader's own client.
 */
export interface PendingSync {
  readonly after: Zxid;
  readonly via: NodeId | null;
  readonly client: NodeId;
  readonly seq: number;
}

/**
 * `client` and `seq` identify the transaction to wait for, and `seq` is 0 for a session request. A `read` is served
 * when SYNC returns.
 */
export type WaitingClient = Omit<Request, 'session'> & { readonly read: boolean };

/**
 * A fuzzy snapshot, whose keys are copied one by one while transactions continue. `key` is the last key copied, or null
 * at first.
 */
export type SnapshotInProgress = Omit<Snapshot, 'through'> & { readonly key: string | null };

export type Message = ClientMessage | Handshake | Notification | QuorumPacket;

/** Asks whether a server will serve a client. `seen` is the last zxid that the client has seen. */
export type Handshake =
  | { readonly type: 'ConnectRequest'; readonly seen: Zxid }
  | { readonly type: 'ConnectResponse'; readonly accepted: boolean };

export type Notification = { readonly type: 'Notification' } & Ballot;

/** The packets that a learner and a leader exchange, in order, on one connection. */
export type QuorumPacket =
  | { readonly type: 'FOLLOWERINFO'; readonly acceptedEpoch: number }
  | { readonly type: 'OBSERVERINFO'; readonly acceptedEpoch: number }
  | { readonly type: 'LEADERINFO'; readonly epoch: number }
  /** currentEpoch is -1 if the learner has already acknowledged this epoch and must not be counted again. */
  | { readonly type: 'ACKEPOCH'; readonly currentEpoch: number; readonly lastZxid: Zxid }
  /**
   * The transactions that the learner is missing, in one packet with their commits. Everything up to `zxid` is
   * committed once UPTODATE arrives. For TRUNC, the learner first truncates its log after `zxid`.
   */
  | { readonly type: 'DIFF'; readonly zxid: Zxid; readonly txns: readonly Txn[] }
  | { readonly type: 'TRUNC'; readonly zxid: Zxid; readonly txns: readonly Txn[] }
  /** A snapshot of what is known to be committed, and the rest of the history. */
  | { readonly type: 'SNAP'; readonly zxid: Zxid; readonly snapshot: Snapshot; readonly txns: readonly Txn[] }
  /** `zxid` is (epoch, 0). */
  | { readonly type: 'NEWLEADER'; readonly zxid: Zxid }
  | { readonly type: 'UPTODATE' }
  | { readonly type: 'PROPOSAL'; readonly txn: Txn }
  | { readonly type: 'COMMIT'; readonly zxid: Zxid }
  /** A combined proposal and commit, for observers. */
  | { readonly type: 'INFORM'; readonly txn: Txn }
  /** Acknowledges a proposal or, if the counter is 0, NEWLEADER or UPTODATE. */
  | { readonly type: 'ACK'; readonly zxid: Zxid }
  | { readonly type: 'PING'; readonly reply: boolean }
  /** A client request that a learner forwards to the leader. */
  | ({ readonly type: 'REQUEST' } & Request)
  /** The lab's own response to a REQUEST whose session the leader does not know. */
  | { readonly type: 'EXPIRED'; readonly client: NodeId; readonly seq: number }
  /** A sync() request to the leader, or the reply, which follows all outstanding commits. */
  | { readonly type: 'SYNC'; readonly client: NodeId; readonly seq: number; readonly reply: boolean }
  /** The connection is refused because this server is not the leader. */
  | { readonly type: 'REFUSED' };

export type Packet<T extends QuorumPacket['type'] = QuorumPacket['type']> = QuorumPacket & { readonly type: T };

/**
 * Elections use finalize and notify. Learners use connect, init and read. Leaders use init, tick and commit. The disk uses sync
 * and snapshot.
 */
export const ZAB_TIMERS = ['finalize', 'notify', 'connect', 'init', 'read', 'tick', 'sync', 'snapshot'] as const;
/** Seeds of random tests index into the list above, so a timer that they never fire is added here. */
export type ZabTimer = (typeof ZAB_TIMERS)[number] | 'commit';
