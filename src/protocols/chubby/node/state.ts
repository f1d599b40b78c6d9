/** The in-memory state of the master and the clients. */
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { ClientTurn } from '#protocols/shared/locks/node/client-turn.ts';
import type { OperatorNotes } from '#protocols/shared/locks/node/notes.ts';
import type { LogMessage, ReplicaDisk, ReplicaState, ReplicaTurn } from '#protocols/shared/locks/node/replicated.ts';
import type { Answer, Call, Event, EventKind, File, Handle, KeepAlive, Message, SessionId } from './messages.ts';
import type { NoteParams } from './notes.ts';
import type { Database } from './tables.ts';

export interface Session {
  readonly client: NodeId;
  /** The end of the lease on the master's clock. Expiry itself is driven by the `session` timer. */
  readonly until: Millis;
  /** `due` means that the lease has nearly expired, and `ending` that the session's end has been proposed. */
  readonly lease: 'running' | 'due' | 'ending';
  /** True if the lease has run out, but the master needs its own lease back before it can end the session. */
  readonly overdue: boolean;
  /** True if the lease was extended after a brief lapse, so that the client could reconnect. */
  readonly reprieved: boolean;
  readonly held: (KeepAlive & { readonly arrived: Millis }) | null;
  /** The number of its latest KeepAlive. */
  readonly latest: number;
  /** The files that the client may have cached and has not been told to drop. */
  readonly cached: readonly string[];
  /** The unacknowledged events. `at` is a time on the master's clock. */
  readonly events: readonly (Event & { readonly at: Millis })[];
  readonly eventCount: number;
  readonly handles: { readonly [file: string]: Handle };
  /** The numbers of former masters' handles that were closed in this epoch. */
  readonly closed: readonly number[];
}

export interface OpenCall {
  readonly call: Call;
  readonly stage: 'new' | 'blocked' | 'proposed' | 'answered';
  readonly answer: Answer | null;
  /** The holders that have been notified of this conflicting request. */
  readonly told?: readonly SessionId[];
}

/** The state that a replica keeps in addition to the database while it is the master. */
export interface MasterState {
  /** Null if this replica is not the master. */
  readonly epoch: number | null;
  /** True if the master lease has expired and has not been renewed yet. */
  readonly lapsed: boolean;
  /** When it expired, on the master's clock. */
  readonly lapsedAt: Millis;
  /** The requests that have arrived since it lapsed. */
  readonly deferred: readonly { readonly client: NodeId; readonly message: Message }[];
  readonly failingOver: boolean;
  readonly sessions: { readonly [id: SessionId]: Session };
  /** Each session's latest call, in order of arrival. */
  readonly calls: readonly OpenCall[];
  /** The file of each change that has been proposed but not yet applied. */
  readonly writing: readonly string[];
  /** Ephemeral files of the former master, which stay until clients have had time to refresh their handles. */
  readonly inherited: readonly string[];
  /** Unavailable locks whose lock-delay starts with a later batch. */
  readonly untimed: readonly string[];
}

export const NOT_MASTER: MasterState = {
  epoch: null,
  lapsed: false,
  lapsedAt: 0,
  deferred: [],
  failingOver: false,
  sessions: {},
  calls: [],
  writing: [],
  inherited: [],
  untimed: [],
};

export interface LibraryState {
  readonly master: NodeId | null;
  readonly epoch: number;
  /** Null while the client is requesting a session. */
  readonly session: SessionId | null;
  /** The number of sessions that the client has requested since it started. */
  readonly opened: number;
  readonly jeopardy: boolean;
  /** The end of the local lease on the client's clock. */
  readonly until: Millis;
  /** The numbers of the latest KeepAlive sent, the latest one that got a reply, and the latest event received. */
  readonly asked: number;
  readonly answered: number;
  readonly heard: number;
  readonly cache: { readonly [file: string]: File };
  /** Files that were dropped by an invalidation and have not been cached again. */
  readonly dropped: readonly string[];
  readonly handles: { readonly [file: string]: Handle };
  /** The latest event of each handle. */
  readonly notified: { readonly [handle: string]: { readonly kind: EventKind; readonly file: string } };
  /** The latest lock request that the master refused. It leaves nothing to release. */
  readonly refused: OpId | null;
}

export interface ChubbyTypes {
  readonly server: ReplicaState<MasterState>;
  readonly disk: ReplicaDisk;
  readonly library: LibraryState;
  readonly message: Message | LogMessage;
}

/** All but the last of these timers belong to one session or lock, for example `session:s7`. */
export const MASTER_TIMERS = ['session', 'reply', 'lock-delay', 'refresh'] as const;
export const RESOURCE_TIMERS = ['check'] as const;
export const LIBRARY_TIMERS = ['local-lease', 'grace', 'overdue', 'keep-alive', 'call'] as const;

export type MasterTurn = ReplicaTurn<
  Database,
  MasterState,
  Message,
  NoteParams & OperatorNotes,
  `${(typeof MASTER_TIMERS)[number]}:${string}` | 'refresh' | 'backlog'
>;
export type LibraryTurn = ClientTurn<LibraryState, Message, NoteParams, (typeof LIBRARY_TIMERS)[number]>;
