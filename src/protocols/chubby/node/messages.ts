/** The messages between clients and the master. */
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Mode } from '#protocols/locks/node/commands.ts';

export type File = { readonly contents: string | null; readonly generation: number };

/** `s7`: after the slot of the log that created it. */
export type SessionId = string;

/** To read, to write and lock, and to change the ACL. */
export const RIGHTS = ['read', 'write', 'acl'] as const;
export type Right = (typeof RIGHTS)[number];

/** `number`: the `seq` of its Open; `epoch`: of the master that opened it; `events`: it subscribes to them. */
export type Handle = {
  readonly file: string;
  readonly instance: number;
  readonly ephemeral: boolean;
  readonly rights: readonly Right[];
  readonly number: number;
  readonly epoch: number;
  readonly events: boolean;
};

export type EventKind =
  | 'contents-changed'
  | 'child-added'
  | 'child-removed'
  | 'child-changed'
  | 'handle-invalid'
  | 'lock-acquired'
  | 'conflicting-request'
  | 'master-failed-over';

/**
 * Without a `kind`: an invalidation of `file`; null: the fail-over event, which invalidates all. Numbered within a session
 * and an epoch.
 */
export type Event = { readonly number: number; readonly file: string | null; readonly kind?: EventKind };

/**
 * `session` null: it asks for one; `key`: the client's own name for it; `sent`: the client's clock, which comes back;
 * `heard`: acknowledges events; `urgent`: an earlier one is overdue, so this one is not to be held;
 * `handles`: those that a new master has to know before they are used.
 */
export type KeepAlive = {
  readonly type: 'KeepAlive';
  readonly epoch: number;
  readonly session: SessionId | null;
  readonly key: string;
  readonly number: number;
  readonly sent: Millis;
  readonly heard: number;
  readonly urgent: boolean;
  readonly handles?: readonly Handle[];
};

/** `held`: how long the KeepAlive waited at the master; `lease`: counted from this reply. */
export type KeepAliveReply = Pick<KeepAlive, 'epoch' | 'key' | 'number' | 'sent'> & {
  readonly type: 'KeepAliveReply';
  readonly session: SessionId;
  readonly held: Millis;
  readonly lease: Millis;
  readonly events: readonly Event[];
};

/** `seq` rises with each call of a session, and stays when a call is sent again. */
type Numbered = { readonly epoch: number; readonly session: SessionId; readonly seq: number; readonly file: string };

/** The resource has no session, and so no handle and no cache. */
export const SESSIONLESS = { epoch: 0, session: '' } as const;

type Wanted = { readonly mode: Mode; readonly attempt: OpId; readonly lockDelay?: Millis };

/** Without a `handle` the file is opened for this call alone. `clients` null: everybody. */
export type Call = Numbered & { readonly handle?: Handle } & (
    | { readonly type: 'Open'; readonly ephemeral: boolean; readonly events: boolean }
    | { readonly type: 'Close' }
    | { readonly type: 'Delete' }
    | { readonly type: 'SetACL'; readonly right: Right; readonly clients: readonly NodeId[] | null }
    | { readonly type: 'CheckSequencer'; readonly mode: Mode; readonly generation: number }
    | ({ readonly type: 'Acquire' } & Wanted)
    | ({ readonly type: 'TryAcquire' } & Wanted)
    | { readonly type: 'Release'; readonly attempt: OpId }
    | { readonly type: 'GetContents' }
    | { readonly type: 'SetContents'; readonly contents: string }
  );

export type CallOf<T extends Call['type']> = Extract<Call, { readonly type: T }>;
export type Acquisition = CallOf<'Acquire' | 'TryAcquire'>;
export type Modification = CallOf<'SetContents' | 'SetACL' | 'Delete'>;

export const acquires = (call: Call): call is Acquisition => call.type === 'Acquire' || call.type === 'TryAcquire';
export const modifies = (call: Call): call is Modification =>
  call.type === 'SetContents' || call.type === 'SetACL' || call.type === 'Delete';

/** held, lock-delay: of a TryAcquire; locked: of a Delete. */
export type Refusal = 'permission' | 'invalid-handle' | 'no-file' | 'locked' | 'held' | 'lock-delay';

export type Answer = Numbered &
  (
    | { readonly type: 'Blocked' }
    | { readonly type: 'Done' }
    | { readonly type: 'Refused'; readonly why: Refusal }
    | { readonly type: 'Opened'; readonly handle: Handle }
    | { readonly type: 'Checked'; readonly valid: boolean }
    /** `after`: the grant of this lock that ended last. */
    | { readonly type: 'Acquired'; readonly grant: string; readonly generation: number; readonly after: string | null }
    /** `events`: how many the session had when the file was read. */
    | ({ readonly type: 'Contents'; readonly cachable: boolean; readonly events: number } & File)
  );

export type Message =
  | { readonly type: 'FindMaster' }
  | { readonly type: 'Master'; readonly epoch: number }
  | { readonly type: 'Expired'; readonly session: SessionId }
  | KeepAlive
  | KeepAliveReply
  | Call
  | Answer;
