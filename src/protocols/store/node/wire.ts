/** The store's commands and messages. Users, the balancer and routers exchange the load generator's messages. */
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { LogPosition } from '#protocols/primary-backup/node/group.ts';
import type { LoadRequest } from '#protocols/shared/load/node/wire.ts';
import type { ProxyMessage } from '#protocols/shared/proxy/node/wire.ts';
import type { Layout } from './layout.ts';

/** What a key holds. It is the result of a read, and of the write that stored it. */
export type Item = {
  /** Every write stores its own request id, so a read shows which write it saw. */
  readonly value: OpId;
  /** It increases with every write to the shard, and never falls behind the leader's clock. */
  readonly version: number;
  /** The shard and the tenure of the leader that stored it. */
  readonly shard: number;
  readonly tenure: string;
  /** For a read-modify-write request: the version that its request had read, and the one that it replaced. 0 means none. */
  readonly update?: { readonly read: number; readonly replaced: number };
  /** With deduplication, the value is a file, and these are the keys of its chunks. */
  readonly chunks?: readonly string[];
};

/** The writes whose files contain a chunk. Their number is its reference count. */
export type Chunk = { readonly holders: readonly OpId[] };

export type Entry = readonly [key: string, value: Item | Chunk];

/** What one command did to a shard's tables. Null removes a key. */
export type Change = {
  readonly version: number;
  readonly entries: readonly (readonly [key: string, value: Item | Chunk | null])[];
  /** Set for a checkpoint, whose entries replace all the keys that the shard owned at this stage of its latest move. */
  readonly replaces?: { readonly shard: number; readonly move: Move | null; readonly awaited: readonly number[] };
};

/** The archive cannot rebuild the data between these two versions, because the monitor has lost changes with its disk. */
export type Gap = { readonly after: number; readonly before: number };

export type Get = { readonly op: 'get'; readonly key: string };

/** `client` is a load generator, and `number` and `oldest` are as in `NewRequest`. */
export type Put = {
  readonly op: 'put';
  readonly key: string;
  readonly value: OpId;
  readonly client: NodeId;
  readonly number: number;
  readonly oldest: number;
  /** The fencing token, which is 0 without locks, and the version that the request has read. */
  readonly lock?: { readonly token: number; readonly read: number };
  readonly chunks?: readonly string[];
  /** The `Machine.generation` in which the references to the chunks were added. */
  readonly generation?: number;
};

/** `part` is the chunk's position in its file. */
export type ChunkCommand = { readonly key: string } & (
  | { readonly op: 'put-chunk'; readonly part: number; readonly holder: OpId }
  | { readonly op: 'get-chunk'; readonly part: number }
  | { readonly op: 'release-chunk'; readonly holder: OpId; readonly generation: number }
);

/** Reads a file again, after `chunk` of this version was found missing. */
export type CheckFile = {
  readonly op: 'check-file';
  readonly key: string;
  readonly chunk: string;
  readonly version: number;
  readonly generation: number;
};

/** The references of a file that a write has replaced. */
export type Replaced = { readonly holder: OpId; readonly chunks: readonly string[]; readonly generation: number };

export type Lock = { readonly op: 'lock'; readonly key: string; readonly holder: OpId };

/** The payload of a user's request. An `update` reads the key and then writes it. */
export type Operation = Get | Put | (Omit<Put, 'op'> & { readonly op: 'update' });

/** The result of a write, kept for a retry. */
export type Receipt = { readonly number: number; readonly key: string; readonly outcome: Result };

export type Move = { readonly from: Layout; readonly to: Layout };

/** The keys that one shard hands to another, with the receipts for them. */
export type Parcel = {
  readonly version: number;
  readonly generation: number;
  readonly entries: readonly Entry[];
  readonly sessions: readonly {
    readonly client: string;
    readonly oldest: number;
    readonly receipts: readonly Receipt[];
  }[];
};

export type Install = { readonly op: 'install'; readonly move: Move; readonly from: number; readonly parcel: Parcel };

/** Each start of the monitor numbers its rounds in a range of its own. */
export const TASKS_PER_START = 1_000_000;

/** `task` increases with each round of the monitor's calls. `after` and `upTo` are versions. */
export type RecoveryCommand = { readonly task: number } & (
  | { readonly op: 'backup' }
  | { readonly op: 'archive'; readonly after: number; readonly upTo: number }
  | { readonly op: 'restore'; readonly after: number; readonly entries: readonly Entry[] }
  | { readonly op: 'delete-keys'; readonly pattern: string }
);

export type KeyCommand = Get | Put | Lock | ChunkCommand | CheckFile;

/** The commands without a key come from the monitor. */
export type Command = KeyCommand | { readonly op: 'hand-over'; readonly move: Move } | Install | RecoveryCommand;

export function isReset(command: Command): command is RecoveryCommand & { readonly op: 'restore' | 'delete-keys' } {
  return command.op === 'restore' || command.op === 'delete-keys';
}

export type Result = { readonly status: 'ok'; readonly item: Item | null; readonly replaced?: Replaced };

/** The reply to the monitor: the shard's latest version, and the data that the command has asked for. */
export type Done = {
  readonly status: 'done';
  readonly version: number;
  readonly parcels?: readonly Parcel[];
  readonly entries?: readonly Entry[];
  readonly changes?: readonly Change[];
  readonly gap?: Gap;
  /** The command's entry, if the monitor must keep a failover from undoing it. */
  readonly position?: LogPosition;
  /** The tenure and epoch of the primary that replied, if the next one may not know of the command. */
  readonly tenure?: string;
  readonly epoch?: number;
};

export type Outcome =
  | Result
  | { readonly status: 'granted'; readonly item: Item | null; readonly token: number }
  /** Another request holds the lock, the write's token is out of date, or the cache lacks the key. */
  | { readonly status: 'locked' | 'fenced' | 'miss' }
  /** The client has stopped waiting for this write, so the shard no longer knows whether it has applied it. */
  | { readonly status: 'expired' }
  /** The node is not the leader. `mayHaveRun` is true if it had proposed the command while it still was. */
  | { readonly status: 'not-leader'; readonly leader: NodeId | null; readonly mayHaveRun: boolean }
  /** The key belongs to another shard in this layout, or has not arrived yet. */
  | { readonly status: 'wrong-shard'; readonly layout: Layout }
  | Done
  /** `wasStored` tells whether the shard had the chunk before the command. */
  | { readonly status: 'chunk'; readonly wasStored: boolean; readonly generation: number }
  /** The file lacks a chunk, or a restore has come between a write and its chunks. */
  | { readonly status: 'damaged' | 'restored' }
  /** The node's queue rejected the call. */
  | { readonly status: 'overloaded' };

/** A command on its way to a shard. `user`, `sequence` and `attempt` determine its service time. */
export type Call<C = Command> = Pick<LoadRequest, 'id' | 'user' | 'sequence' | 'attempt'> & {
  readonly type: 'Call';
  /** No two senders use the same tag, and a resent call keeps its tag. */
  readonly tag: number;
  readonly deadline: Millis | null;
  readonly command: C;
};

/** A tag is a multiple of this plus the router's index. The monitor has the last one. */
export const SENDERS = 8;

export type Reply = { readonly id: OpId; readonly tag: number; readonly outcome: Outcome };

/** Empties the cache after a restore or a deletion. The writes with versions after `after`, up to `upTo`, have been undone. */
export type Flush = { readonly type: 'Flush'; readonly task: number; readonly after: number; readonly upTo: number };

export type Message =
  | ProxyMessage
  | Call
  /** A leader sends one message per router for all calls of a log entry. */
  | { readonly type: 'Replies'; readonly replies: readonly Reply[] }
  | { readonly type: 'Fill'; readonly key: string; readonly item: Item | null }
  | Flush
  | { readonly type: 'Log'; readonly message: unknown }
  | { readonly type: 'Ping'; readonly layout: Layout }
  /** Only a shard's leader has an `epoch`. With a directory, a router adds its calls per slot since the last ping. */
  | { readonly type: 'Pong'; readonly epoch: number | null; readonly loads?: readonly number[] };

export function replyTo({ id, tag }: Call, outcome: Outcome): Message {
  return { type: 'Replies', replies: [{ id, tag, outcome }] };
}
