/**
 * The file store's states, disks and messages. A file is a list of chunks, a chunk is encoded as parts, and a copy is one
 * part on one server. Every copy has a number that is never reused, so a late message cannot harm a newer copy.
 */
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import type { ClientDurable, ClientState } from '#protocols/shared/client/node/client.ts';
import type { RaftDisk, RaftMessage, RaftState } from '#protocols/raft/node/group.ts';
import type { Content } from './content.ts';

export type FileCommand =
  | { readonly op: 'upload'; readonly file: string; readonly content: Content }
  | { readonly op: 'read' | 'delete'; readonly file: string };

export type OperatorCommand =
  /** `chunk` is the start of a hash, `all`, or null for the server's first intact copy. */
  | { readonly op: 'corrupt'; readonly chunk: string | null }
  | { readonly op: 'destroy' | 'fail-rack' | 'destroy-rack' | 'scrub' | 'collect' };

/** Where a copy belongs. Whether it is there is known only from the server's reports. */
export type Location = { readonly id: number; readonly part: number; readonly server: NodeId };

export type ChunkEntry = {
  readonly id: number;
  readonly hash: string;
  readonly size: number;
  /** The number of times that files list it. */
  readonly references: number;
  /** The log index at which an upload confirmed that all parts were on disk, or null until then. */
  readonly storedAt: number | null;
  readonly copies: readonly Location[];
};

export type FileEntry = {
  readonly name: string;
  /** What was uploaded. Only checkers and views read this. */
  readonly content: Content;
  readonly size: number;
  /** The ids of its chunks, in order. */
  readonly chunks: readonly number[];
  /** The log index of its commit, or 0 while it is being uploaded. */
  readonly committedAt: number;
};

/** An upload in progress. It protects its file's chunks from garbage collection. */
export type Upload = {
  readonly file: FileEntry;
  /** The chunks that the client was asked to send. */
  readonly written: readonly number[];
  /** The time since the client last asked, as counted by the garbage collector. */
  readonly idle: Millis;
};

export type Refusal = 'too-few-servers' | 'too-many-files' | 'upload-expired' | 'unreadable' | 'wrong-hash';

/** A client's latest upload or deletion. It has succeeded if `upload` and `refusal` are both null. */
export type Session = { readonly seq: number; readonly upload: Upload | null; readonly refusal: Refusal | null };

/** The state that Raft replicates. */
export type Metadata = {
  readonly files: readonly FileEntry[];
  readonly chunks: readonly ChunkEntry[];
  readonly sessions: { readonly [client: NodeId]: Session };
  /** The chunk servers that have stopped answering heartbeats. */
  readonly dead: readonly NodeId[];
  readonly nextChunk: number;
  readonly nextCopy: number;
};

type ChunkName = { readonly hash: string; readonly size: number };

export type ClientRequest = { readonly seq: number; readonly file: string } & (
  | { readonly type: 'BeginUpload'; readonly content: Content; readonly chunks: readonly ChunkName[] }
  | { readonly type: 'CommitUpload' | 'Lookup' | 'Delete' }
);

/** A copy that can be forgotten as long as another copy of the same part is kept. */
export type Surplus = { readonly drop: number; readonly keep: number };

/** `unreadable` lists the chunks that the leader knows it cannot restore, so that an upload sends them again. */
export type RequestEntry = ClientRequest & { readonly client: NodeId; readonly unreadable: readonly number[] };

/** `firstCopy` is that of the leader which proposed the command. */
export type LogCommand = { readonly firstCopy?: number } & (
  | RequestEntry
  | { readonly type: 'Maintain'; readonly dead: readonly NodeId[]; readonly surplus: readonly Surplus[] }
  | { readonly type: 'Collect'; readonly elapsed: Millis }
);

/** A chunk and some of its copies. */
export type LocatedChunk = ChunkName & { readonly copies: readonly Location[] };

export type MetadataResponse = { readonly seq: number } & (
  | { readonly type: 'UploadPlan'; readonly missing: readonly LocatedChunk[] }
  | { readonly type: 'Locations'; readonly file: FileEntry | null; readonly chunks: readonly LocatedChunk[] }
  | { readonly type: 'Done' }
  | { readonly type: 'Refused'; readonly why: Refusal }
  | { readonly type: 'NotLeader'; readonly leader: NodeId | null }
);

/** A copy on a disk or on its way there. `data` is hexadecimal, and its writer computed the CRC-32 `checksum`. */
export type StoredCopy = {
  readonly id: number;
  readonly hash: string;
  readonly part: number;
  readonly data: string;
  readonly checksum: number;
};

/** `data` is null if the server has no intact copy. */
export type FetchedCopy = { readonly id: number; readonly data: string | null };

/** What a chunk server has. `applied` repeats the heartbeat's log index, which shows how recent the report is. */
export type Report = {
  readonly applied: number;
  readonly copies: readonly number[];
  readonly corrupt: readonly number[];
};

/** Tells a server to rebuild the copy `id` from the copies in `source`. */
export type RepairOrder = { readonly id: number; readonly part: number; readonly source: LocatedChunk };

export type Message =
  | ClientRequest
  | MetadataResponse
  | { readonly type: 'Log'; readonly message: RaftMessage }
  /** `upload` is the client's sequence number. A later upload may have to write a lost copy again under the same id. */
  | { readonly type: 'WriteCopies'; readonly copies: readonly StoredCopy[]; readonly upload?: number }
  | { readonly type: 'CopiesWritten'; readonly ids: readonly number[]; readonly upload?: number }
  | { readonly type: 'ReadCopies'; readonly ids: readonly number[] }
  | { readonly type: 'Copies'; readonly copies: readonly FetchedCopy[] }
  | { readonly type: 'Heartbeat'; readonly applied: number }
  | ({ readonly type: 'ChunkReport' } & Report)
  | { readonly type: 'Repair'; readonly orders: readonly RepairOrder[] }
  | { readonly type: 'DeleteCopies'; readonly ids: readonly number[] }
  /** Carries the fault `fail-rack` or `destroy-rack` to the other servers of a rack. */
  | { readonly type: 'RackFailure'; readonly destroys: boolean };

export type MessageOf<T extends Message['type']> = Message & { readonly type: T };

/** A chunk that is being read. `pending` has the copies that were requested and have not arrived. */
export type Fetch = LocatedChunk & { readonly parts: readonly (string | null)[]; readonly pending: readonly number[] };

/** What only the leader knows. A new leader starts without reports. */
export type Leadership = {
  readonly epoch: number;
  /** The lowest number for a new copy. It comes from the clock, because a restored log has forgotten the numbers in use. */
  readonly firstCopy: number;
  /** The number of heartbeats since each chunk server's last report. */
  readonly missed: { readonly [server: NodeId]: number };
  readonly reports: { readonly [server: NodeId]: Report };
  /** True from when the leader notices a missing part until all parts have been reported again. */
  readonly isDegraded: boolean;
};

export interface MetadataState {
  readonly kind: 'server';
  readonly role: 'metadata';
  readonly env: Env;
  readonly log: RaftState;
  /** Null unless this server is the leader and ready to serve. */
  readonly leading: Leadership | null;
}

/** `age` counts the heartbeats since the leader last ordered this repair. */
export type Repair = Fetch & { readonly id: number; readonly part: number; readonly age: number };

export interface ChunkServerState {
  readonly kind: 'server';
  readonly role: 'chunks';
  readonly env: Env;
  readonly copies: readonly StoredCopy[];
  /** The copies that have failed their checksum. They stay on disk until they are replaced. */
  readonly corrupt: readonly number[];
  readonly repairs: readonly Repair[];
  /** True if a write has not been synced, which happens only without `sync-before-ack`. */
  readonly isDirty: boolean;
}

/** The progress of a client's current operation. */
export type Transfer = {
  /** The client is waiting for the metadata service (`ask`), for chunk servers (`transfer`), or for its commit. */
  readonly phase: 'ask' | 'transfer' | 'commit';
  /** The copies that an upload has to write, and those that have been acknowledged. */
  readonly targets: readonly number[] | null;
  readonly written: readonly number[];
  /** The file that a read has looked up, and each of its chunks. */
  readonly file: FileEntry | null;
  readonly fetches: readonly Fetch[];
};

/** `env.servers` has only the metadata servers. */
export interface FileClientState extends ClientState {
  readonly transfer: Transfer | null;
}

export type MetadataDisk = { readonly kind: 'server'; readonly role: 'metadata'; readonly log: RaftDisk };
export type ChunkDisk = { readonly kind: 'server'; readonly role: 'chunks'; readonly copies: readonly StoredCopy[] };

export type ServerState = MetadataState | ChunkServerState;
export type ServerDisk = MetadataDisk | ChunkDisk;
export type State = ServerState | FileClientState;
export type Durable = ServerDisk | ClientDurable;

export const FILE_STORE_TIMERS = ['poll', 'collect', 'scrub'] as const;
export type FileStoreTimer = (typeof FILE_STORE_TIMERS)[number];
