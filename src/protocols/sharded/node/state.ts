/**
 * The vocabulary of the sharded store: shards of keys, groups of servers that keep them (each a Raft of its own, as in
 * Spanner, CockroachDB and TiKV), and a controller, itself a group, that says in numbered configurations whose each
 * shard is (MIT 6.5840, lab 5). All of it is plain data.
 */
import type { Env, Millis, NodeId, Plain } from '#model/protocol.ts';
import type { ClientDurable, ClientState as StoreClient } from '#protocols/client/node/client.ts';
import type { KeyValueCommand } from '#protocols/client/node/key-value.ts';
import { RAFT_TIMERS, type RaftDisk, type RaftMessage, type RaftState } from '#protocols/raft/node/group.ts';
import type { Operation, Reads, Store, Transaction, TransactionId } from '#protocols/transactions/node/operations.ts';

/** `g0` is the controller, `g1`, `g2`, … keep shards. */
export type GroupId = string;
export type ShardId = number;

/** slots: by a hash modulo the number of shards; range: by the order of keys; ring: shards are equal arcs of a hash ring. */
export type PlacementKind = 'slots' | 'range' | 'ring';

export type AdminCommand =
  | { readonly op: 'join' | 'leave'; readonly group: GroupId }
  | { readonly op: 'move'; readonly shard: ShardId; readonly group: GroupId }
  /** The keys of the range from `at` on become a range of their own. */
  | { readonly op: 'split'; readonly shard: ShardId; readonly at: string }
  /** The range takes in the one behind it. */
  | { readonly op: 'merge'; readonly shard: ShardId }
  | { readonly op: 'query' };

export type ClientCommand = KeyValueCommand | Transaction;

/** Where a range begins; it ends where the next one begins. The first begins with ''. */
export type Range = { readonly shard: ShardId; readonly from: string };

export type Config = {
  readonly num: number;
  readonly placement: PlacementKind;
  readonly groups: { readonly [group: GroupId]: readonly NodeId[] };
  /** In the place of its number; null: nobody's, or a range that was taken in by another. */
  readonly owners: readonly (GroupId | null)[];
  /** In the order of keys; null where keys are hashed. */
  readonly ranges: readonly Range[] | null;
  /** What made it of the one before: `join g2`. */
  readonly by: string;
  /** Data that change their shard without changing their group. */
  readonly change: { readonly type: 'split' | 'merge'; readonly shard: ShardId; readonly other: ShardId } | null;
};

/** The answer to a client's latest operation on a shard; if it is asked again, the answer is the same. */
export type Answer =
  | { readonly status: 'ok'; readonly result: Plain }
  | { readonly status: 'refused'; readonly why: string };
export type LatestAnswer = { readonly seq: number; readonly answer: Answer };
export type Sessions = { readonly [client: NodeId]: LatestAnswer };

/** What moves with a shard. */
export type Contents = { readonly data: Store; readonly sessions: Sessions };

/**
 * A shard in a group that has to do with it. `other`: pulling: whose it was; leaving: whose it is to be; serving: who
 * still keeps a copy that is to be deleted, or null. `since`: the configuration that made it so.
 */
export type Shard = Contents & {
  readonly state: 'serving' | 'pulling' | 'leaving';
  readonly other: GroupId | null;
  readonly since: number;
};

/** A client's operation, with the number that every attempt has. */
export type RequestId = { readonly client: NodeId; readonly seq: number };
/** A shard on its way, and the configuration that moves it. */
export type Move = { readonly shard: ShardId; readonly config: number };
/** What one group is to do of a transaction. */
export type TransactionShare = RequestId & { readonly tid: TransactionId; readonly ops: readonly Operation[] };
export type Decision = { readonly tid: TransactionId; readonly outcome: Outcome };

/** A group's share of a transaction that it has promised to commit, or to abort, as the coordinator will say. */
export type Prepared = Omit<TransactionShare, 'ops'> & {
  readonly coordinator: GroupId;
  readonly keys: readonly string[];
  readonly writes: Store;
  readonly reads: Reads;
};

/** A transaction in the log of the group that coordinates it. `shares`: what each other group is to do; fixed when it begins, whatever moves later. */
export type CoordinatedTransaction = TransactionShare & {
  readonly shares: { readonly [group: GroupId]: readonly Operation[] };
  readonly phase: 'voting' | 'committed';
};

export type ControllerMachine = {
  readonly kind: 'controller';
  /** In the place of its number. */
  readonly configs: readonly Config[];
  readonly sessions: Sessions;
};

export type GroupMachine = {
  readonly kind: 'group';
  readonly group: GroupId;
  readonly config: Config;
  /** The next one, while a shard that it takes away has prepared transactions. */
  readonly pending: Config | null;
  readonly shards: { readonly [shard: ShardId]: Shard };
  readonly locks: { readonly [key: string]: TransactionId };
  readonly prepared: { readonly [tid: TransactionId]: Prepared };
  readonly coordinating: { readonly [tid: TransactionId]: CoordinatedTransaction };
  /** The highest operation of each client that this group has committed a share of: a late PREPARE is of one that is over. */
  readonly finished: { readonly [client: NodeId]: number };
};

export type Machine = ControllerMachine | GroupMachine;
export type Outcome = 'commit' | 'abort';
/** Why a participant cannot: the shard is elsewhere, a key is locked, the operation is refused, or the client's operation is over. */
export type RefusalReason = 'moved' | 'locked' | 'refused' | 'over';
/** Why a transaction was aborted. */
export type Reason = RefusalReason | 'silence' | null;

/** What stands in the logs. */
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

/** Raft carries commands as they are; only this layer writes and reads them. */
export function commandOf(command: Plain): LogCommand {
  return command as unknown as LogCommand;
}

export type Vote = { readonly yes: boolean; readonly why: RefusalReason | null; readonly reads: Reads };

/** What only a group's leader knows, and forgets when it no longer leads. */
export interface Leading {
  readonly term: number;
  /** The servers to ask in other groups, and whether they have answered since. */
  readonly contacts: { readonly [group: GroupId]: { readonly node: NodeId; readonly heard: boolean } };
  /** What stands in the log already and need not be proposed twice in this term. */
  readonly proposed: { readonly [what: string]: true };
  readonly votes: { readonly [tid: TransactionId]: { readonly [group: GroupId]: Vote } };
  /** Who has confirmed a commit. */
  readonly acks: { readonly [tid: TransactionId]: readonly GroupId[] };
  /** When this leader began to wait for votes. */
  readonly waits: { readonly [tid: TransactionId]: Millis };
}

/** A server's part in a group. */
export interface Replica {
  readonly raft: RaftState;
  /** What it has applied: the machine of `raft`, with its type. */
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

/** As every client, but for whom it asks. */
export interface ClientState extends StoreClient {
  /** The newest configuration that it has received; null: it has to ask first. */
  readonly map: Config | null;
  /** The leader of each group, as far as it knows. */
  readonly leaders: { readonly [group: GroupId]: NodeId };
  /** How often it has asked the controller, to ask another server of it each time. */
  readonly asked: number;
}

export type State = ServerState | ClientState;
export type Durable = ServerDurable | ClientDurable;

/** From the leader of one group to that of another. `leader`: who says it; `hops`: how often it was handed on. */
export type PeerEnvelope = {
  readonly group: GroupId;
  readonly from: GroupId;
  readonly leader: NodeId;
  readonly hops: number;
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
  /** To any server of the controller. `after`: the number that the asker has (-1: none). next: the one that follows it; latest: the newest. */
  | { readonly type: 'Query'; readonly from: GroupId | null; readonly after: number; readonly want: 'next' | 'latest' }
  /** config null: there is none beyond `after`. */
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
  /** `config`: the configuration by which it is another's. */
  | { readonly status: 'wrongGroup'; readonly config: number }
);

type WithoutPlace<R> = R extends ClientReply ? Omit<R, 'type' | 'group' | 'seq'> : never;
export type Reply = WithoutPlace<ClientReply>;

type Tx = { readonly tid: TransactionId };

/** The effects of applying an entry, with their terms: for the leader's conclusions, the why card and the properties. */
export interface Events {
  answered: RequestId & { readonly reply: Reply };
  /** `shards`: those of this group that it touched; `away`: of these, those that the group did not serve just then. */
  executed: RequestId & { readonly shards: readonly ShardId[]; readonly away: readonly ShardId[] };
  'answered-again': RequestId & { readonly shard: ShardId };
  /** `latest`: the operation whose answer stays. */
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
  /** `found`: it was prepared here; `lost`: keys whose shard is not here any more. */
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

/** Each for a group: `election:g1`. All but the poll are Raft's. */
export const SHARDED_TIMERS = [...RAFT_TIMERS, 'poll'] as const;
