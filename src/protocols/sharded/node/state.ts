/**
 * The sharded store's state and messages, as plain data. Keys are divided into shards, and each shard is stored by a
 * Raft group, as in Spanner, CockroachDB and TiKV. A controller, itself a Raft group, assigns the shards in numbered
 * configurations (MIT 6.5840, lab 5).
 */
import type { KeyTable } from '#base/key-table.ts';
import type { Env, Millis, NodeId, Plain } from '#model/protocol.ts';
import type { ClientDurable, ClientState as StoreClient } from '#protocols/shared/client/node/client.ts';
import type { KeyValueCommand } from '#protocols/shared/client/node/key-value.ts';
import { RAFT_TIMERS, type RaftDisk, type RaftMessage, type RaftState } from '#protocols/raft/node/group.ts';
import type {
  Operation,
  Reads,
  Store,
  Transaction,
  TransactionId,
} from '#protocols/shared/transactions/node/operations.ts';

/** `g0` is the controller, and `g1`, `g2` and so on hold shards. */
export type GroupId = string;
export type ShardId = number;

/**
 * `slots` hashes keys modulo the number of shards, `range` divides them in key order, and `ring` uses equal arcs of a
 * hash ring.
 */
export type PlacementKind = 'slots' | 'range' | 'ring';

export type AdminCommand =
  | { readonly op: 'join' | 'leave'; readonly group: GroupId }
  | { readonly op: 'move'; readonly shard: ShardId; readonly group: GroupId }
  /** The keys from `at` onwards become a new range. */
  | { readonly op: 'split'; readonly shard: ShardId; readonly at: string }
  /** Merges the range with the one after it. */
  | { readonly op: 'merge'; readonly shard: ShardId }
  | { readonly op: 'query' };

export type ClientCommand = KeyValueCommand | Transaction;

/** The start of a range, which extends to the start of the next. The first starts at ''. */
export type Range = { readonly shard: ShardId; readonly from: string };

export type Config = {
  readonly num: number;
  readonly placement: PlacementKind;
  readonly groups: { readonly [group: GroupId]: readonly NodeId[] };
  /** Indexed by shard. Null if the shard has no owner or was merged into another. */
  readonly owners: readonly (GroupId | null)[];
  /** In key order. Null if keys are hashed. */
  readonly ranges: readonly Range[] | null;
  /** The command that created this configuration, for example `join g2`. */
  readonly by: string;
  /** A split or merge, which reassigns data between shards within one group. */
  readonly change: { readonly type: 'split' | 'merge'; readonly shard: ShardId; readonly other: ShardId } | null;
};

/** The response to a client's latest operation on a shard. A retry gets the same response. */
export type Answer =
  | { readonly status: 'ok'; readonly result: Plain }
  | { readonly status: 'refused'; readonly why: string };
export type LatestAnswer = { readonly seq: number; readonly answer: Answer };
export type Sessions = { readonly [client: NodeId]: LatestAnswer };

/** What moves with a shard. */
export type Contents = { readonly data: Store; readonly sessions: Sessions };

/**
 * A group's view of a shard. `other` is the old owner while pulling, and the new owner while leaving. While serving, it
 * is the group that still has a copy to delete, if any. `since` is the configuration that caused this state.
 */
export type Shard = {
  readonly data: KeyTable<string>;
  readonly sessions: Sessions;
  readonly state: 'serving' | 'pulling' | 'leaving';
  readonly other: GroupId | null;
  readonly since: number;
};

/** Identifies a client's operation. All retries share the sequence number. */
export type RequestId = { readonly client: NodeId; readonly seq: number };
/** A moving shard, and the configuration that moves it. */
export type Move = { readonly shard: ShardId; readonly config: number };
/** One group's part of a transaction. */
export type TransactionShare = RequestId & { readonly tid: TransactionId; readonly ops: readonly Operation[] };
export type Decision = { readonly tid: TransactionId; readonly outcome: Outcome };

/** A group's prepared part of a transaction, which it will commit or abort as the coordinator decides. */
export type Prepared = Omit<TransactionShare, 'ops'> & {
  readonly coordinator: GroupId;
  readonly keys: readonly string[];
  readonly writes: Store;
  readonly reads: Reads;
};

/**
 * A transaction in the coordinating group's log. `shares` holds each other group's part, which is fixed at the start
 * even if shards move later.
 */
export type CoordinatedTransaction = TransactionShare & {
  readonly shares: { readonly [group: GroupId]: readonly Operation[] };
  readonly phase: 'voting' | 'committed';
};

export type ControllerMachine = {
  readonly kind: 'controller';
  /** Indexed by configuration number. */
  readonly configs: readonly Config[];
  readonly sessions: Sessions;
};

export type GroupMachine = {
  readonly kind: 'group';
  readonly group: GroupId;
  readonly config: Config;
  /** The next configuration, while prepared transactions block it. */
  readonly pending: Config | null;
  readonly shards: { readonly [shard: ShardId]: Shard };
  readonly locks: { readonly [key: string]: TransactionId };
  readonly prepared: { readonly [tid: TransactionId]: Prepared };
  readonly coordinating: { readonly [tid: TransactionId]: CoordinatedTransaction };
  /**
   * For each client, the highest operation of which this group has committed a part. It identifies late PREPARE
   * messages.
   */
  readonly finished: { readonly [client: NodeId]: number };
};

export type Machine = ControllerMachine | GroupMachine;
export type Outcome = 'commit' | 'abort';
/**
 * Why a participant votes no: the shard has moved, a key is locked, the operation is not allowed, or it has already
 * finished.
 */
export type RefusalReason = 'moved' | 'locked' | 'refused' | 'over';
/** Why a transaction was aborted. */
export type Reason = RefusalReason | 'silence' | null;

/** The commands stored in the logs. */
export type LogCommand =
  | ({ readonly kind: 'admin'; readonly command: AdminCommand } & RequestId)
  | ({ readonly kind: 'client'; readonly command: ClientCommand } & RequestId)
  | { readonly kind: 'config'; readonly config: Config }
  | ({ readonly kind: 'install' } & Move & Contents)
  | ({ readonly kind: 'delete' } & Move)
  | ({ readonly kind: 'settle' } & Move)
  | ({ readonly kind: 'prepare'; readonly coordinator: GroupId } & TransactionShare)
  | ({ readonly kind: 'decide'; readonly why: Reason; readonly reads: Reads } & Decision)
  | ({ readonly kind: 'outcome'; readonly coordinator: GroupId } & Decision)
  | { readonly kind: 'inquire'; readonly tid: TransactionId; readonly from: GroupId }
  | { readonly kind: 'end'; readonly tid: TransactionId };

/** Raft treats commands as opaque data. Only this layer interprets them. */
export function commandOf(command: Plain): LogCommand {
  return command as unknown as LogCommand;
}

export type Vote = { readonly yes: boolean; readonly why: RefusalReason | null; readonly reads: Reads };

export type Contact = {
  readonly node: NodeId;
  readonly heard: boolean;
  /** The polls that have gone unanswered since the last direct message, or that have brought no new configuration. */
  readonly misses: number;
  /** The follower of this group through which the server wants its replies. */
  readonly via: NodeId | null;
};

/** A leader's volatile state, which is discarded when it steps down. */
export interface Leading {
  readonly term: number;
  /** The server to contact in each other group, and whether it has replied. */
  readonly contacts: { readonly [group: GroupId]: Contact };
  /** Commands already proposed in this term. */
  readonly proposed: { readonly [what: string]: true };
  readonly votes: { readonly [tid: TransactionId]: { readonly [group: GroupId]: Vote } };
  /** The groups that have acknowledged each commit. */
  readonly acks: { readonly [tid: TransactionId]: readonly GroupId[] };
  /** When this leader began to wait for votes. */
  readonly waits: { readonly [tid: TransactionId]: Millis };
  /** The open transactions that the last poll had no room for, in the order in which they are retried. */
  readonly backlog: readonly TransactionId[];
}

/** A server's replica of a group. */
export interface Replica {
  readonly raft: RaftState;
  /** The applied state machine of `raft`, with its specific type. */
  readonly machine: Machine;
  readonly leading: Leading | null;
}

export interface ServerDurable {
  readonly kind: 'server';
  readonly groups: { readonly [group: GroupId]: RaftDisk };
}

export interface ServerState {
  readonly kind: 'server';
  readonly env: Env;
  readonly groups: { readonly [group: GroupId]: Replica };
  readonly disk: ServerDurable;
}

/** The standard client state, plus routing information. */
export interface ClientState extends StoreClient {
  /** The newest configuration received, or null if there is none yet. */
  readonly map: Config | null;
  /** The leader of each group, as far as it knows. */
  readonly leaders: { readonly [group: GroupId]: NodeId };
  /** The number of controller queries so far, used to rotate through its servers. */
  readonly asked: number;
  /** How often it has turned to another server since its last success or query. */
  readonly misses: number;
}

export type State = ServerState | ClientState;
export type Durable = ServerDurable | ClientDurable;

/**
 * The envelope of a message between group leaders. `leader` is the sender, and `hops` counts how often it was
 * forwarded.
 */
export type PeerEnvelope = {
  readonly group: GroupId;
  readonly from: GroupId;
  readonly leader: NodeId;
  readonly hops: number;
  /** The server that it was sent to, if the reply should return through that server. */
  readonly via?: NodeId;
  /** Asks that server to pass a reply on to this server. */
  readonly relayTo?: NodeId;
};

export type PeerBody =
  | ({ readonly type: 'Pull' } & Move)
  | ({ readonly type: 'Shard' } & Move & Contents)
  | ({ readonly type: 'Delete' } & Move)
  | ({ readonly type: 'Deleted' } & Move)
  | ({ readonly type: 'Prepare' } & TransactionShare)
  | ({ readonly type: 'Vote'; readonly tid: TransactionId } & Vote)
  | ({ readonly type: 'Decide' } & Decision)
  | { readonly type: 'Ack'; readonly tid: TransactionId };

export type PeerMessage = PeerEnvelope & PeerBody;

export type Message =
  | { readonly type: 'Raft'; readonly group: GroupId; readonly message: RaftMessage }
  /**
   * Sent to any controller server. `after` is the sender's configuration number, or -1. `want` selects the following
   * configuration or the newest.
   */
  | { readonly type: 'Query'; readonly from: GroupId | null; readonly after: number; readonly want: 'next' | 'latest' }
  /** `config` is null if there is no configuration after `after`. */
  | {
      readonly type: 'Configuration';
      readonly to: GroupId | null;
      readonly after: number;
      readonly config: Config | null;
    }
  | PeerMessage
  | ({
      readonly type: 'ClientRequest';
      readonly group: GroupId;
      readonly config: number;
      readonly command: Plain;
    } & RequestId)
  | ClientReply;

export type ClientReply = { readonly type: 'ClientReply'; readonly group: GroupId; readonly seq: number } & (
  | Answer
  | { readonly status: 'redirect'; readonly leader: NodeId | null }
  | { readonly status: 'busy'; readonly why: 'pulling' | 'locked' | 'aborted' | 'nobody' }
  /** `config` is the configuration under which another group owns the key. */
  | { readonly status: 'wrongGroup'; readonly config: number }
);

type WithoutPlace<R> = R extends ClientReply ? Omit<R, 'type' | 'group' | 'seq'> : never;
export type Reply = WithoutPlace<ClientReply>;

type Tx = { readonly tid: TransactionId };

/** The events that applying an entry can emit. The leader acts on them, and explanations and properties read them. */
export interface Events {
  answered: RequestId & { readonly reply: Reply };
  /**
   * `shards` lists the shards that it touched in this group, and `away` those of them that the group was not serving.
   */
  executed: RequestId & { readonly shards: readonly ShardId[]; readonly away: readonly ShardId[] };
  'answered-again': RequestId & { readonly shard: ShardId };
  /** `latest` is the operation whose response is kept. */
  'later-answer-kept': RequestId & { readonly shard: ShardId; readonly latest: number };
  'config-made': { readonly config: number; readonly by: string; readonly moved: readonly ShardId[] };
  'config-told': { readonly client: NodeId; readonly config: number; readonly owners: string };
  'config-waits': { readonly config: number; readonly tids: readonly TransactionId[] };
  'config-applied': {
    readonly config: number;
    readonly was: number;
    readonly pulls: readonly ShardId[];
    readonly leaves: readonly ShardId[];
  };
  installed: Move & { readonly of: GroupId; readonly keys: number };
  deleted: Move & { readonly to: GroupId };
  settled: Move;
  began: Tx & { readonly client: NodeId; readonly participants: readonly GroupId[] };
  voted: Tx & Vote & { readonly coordinator: GroupId };
  decided: Decision & { readonly participants: readonly GroupId[]; readonly why: Reason };
  /** `found` is true if it was prepared here. `lost` lists keys whose shard has since left. */
  obeyed: Decision & {
    readonly coordinator: GroupId;
    readonly found: boolean;
    readonly lost: readonly string[];
    readonly shards: readonly ShardId[];
  };
  presumed: Tx & { readonly to: GroupId };
  ended: Tx;
}

export type Event = { [E in keyof Events]: { readonly event: E } & Events[E] }[keyof Events];

/** Timers exist per group, for example `election:g1`. All except `poll` belong to Raft. */
export const SHARDED_TIMERS = [...RAFT_TIMERS, 'poll'] as const;
