/** What the master and the clients keep in memory. */
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { ClientTurn } from '#protocols/locks/node/client-turn.ts';
import type { OperatorNotes } from '#protocols/locks/node/notes.ts';
import type { LogMessage, ReplicaDisk, ReplicaState, ReplicaTurn } from '#protocols/locks/node/replicated.ts';
import type { Answer, Call, Event, EventKind, File, Handle, KeepAlive, Message, SessionId } from './messages.ts';
import type { NoteParams } from './notes.ts';
import type { Database } from './tables.ts';

export interface Session {
  readonly client: NodeId;
  /** The end of its lease by the master's clock. The timer `session` decides. */
  readonly until: Millis;
  /** due: the lease is nearly over; ending: its end is proposed. */
  readonly lease: 'running' | 'due' | 'ending';
  readonly held: (KeepAlive & { readonly arrived: Millis }) | null;
  /** The number of its latest KeepAlive. */
  readonly latest: number;
  /** The files that it may have cached, and has not been told to drop. */
  readonly cached: readonly string[];
  /** Not acknowledged yet; `at`: by the master's clock. */
  readonly events: readonly (Event & { readonly at: Millis })[];
  readonly eventCount: number;
  readonly handles: { readonly [file: string]: Handle };
  /** The numbers of the handles of former masters that were closed in this epoch. */
  readonly closed: readonly number[];
}

export interface OpenCall {
  readonly call: Call;
  readonly stage: 'new' | 'blocked' | 'proposed' | 'answered';
  readonly answer: Answer | null;
  /** The holders that were told of this request for their lock. */
  readonly told?: readonly SessionId[];
}

/** What a replica keeps beside the database while it is the master. */
export interface MasterState {
  /** null: it is not the master. */
  readonly epoch: number | null;
  /** It has found its master lease over, and not yet renewed. */
  readonly lapsed: boolean;
  readonly failingOver: boolean;
  readonly sessions: { readonly [id: SessionId]: Session };
  /** The latest of each session, in the order of their arrival. */
  readonly calls: readonly OpenCall[];
  /** The file of each change that is proposed and not applied. */
  readonly writing: readonly string[];
  /** Ephemeral files of the former master, which stay until clients have had time to refresh their handles. */
  readonly inherited: readonly string[];
}

export const NOT_MASTER: MasterState = {
  epoch: null,
  lapsed: false,
  failingOver: false,
  sessions: {},
  calls: [],
  writing: [],
  inherited: [],
};

export interface LibraryState {
  readonly master: NodeId | null;
  readonly epoch: number;
  /** null: it is asking for one. */
  readonly session: SessionId | null;
  /** How many sessions it has asked for since it started. */
  readonly opened: number;
  readonly jeopardy: boolean;
  /** The end of the local lease by its own clock. */
  readonly until: Millis;
  /** The numbers of the latest KeepAlive that it sent, of the latest that was answered, and of the latest event. */
  readonly asked: number;
  readonly answered: number;
  readonly heard: number;
  readonly cache: { readonly [file: string]: File };
  /** Files that an invalidation has taken from the cache, until they are cached again. */
  readonly dropped: readonly string[];
  readonly handles: { readonly [file: string]: Handle };
  /** The latest event of each handle. */
  readonly notified: { readonly [handle: string]: { readonly kind: EventKind; readonly file: string } };
  /** The latest request for a lock that the master refused: there is nothing to release. */
  readonly refused: OpId | null;
}

export interface ChubbyTypes {
  readonly server: ReplicaState<MasterState>;
  readonly disk: ReplicaDisk;
  readonly library: LibraryState;
  readonly message: Message | LogMessage;
}

/** Each but the last is about a session or a lock: `session:s7`. */
export const MASTER_TIMERS = ['session', 'reply', 'lock-delay', 'refresh'] as const;
export const RESOURCE_TIMERS = ['check'] as const;
export const LIBRARY_TIMERS = ['local-lease', 'grace', 'overdue', 'keep-alive', 'call'] as const;

export type MasterTurn = ReplicaTurn<
  Database,
  MasterState,
  Message,
  NoteParams & OperatorNotes,
  `${(typeof MASTER_TIMERS)[number]}:${string}` | 'refresh'
>;
export type LibraryTurn = ClientTurn<LibraryState, Message, NoteParams, (typeof LIBRARY_TIMERS)[number]>;
