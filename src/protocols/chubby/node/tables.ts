/**
 * The database's tables. Optional fields are absent until a call needs them, because snapshots are messages, and the
 * messages of saved runs must not change.
 */
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Mode } from '#protocols/shared/locks/node/commands.ts';
import type { File, Right, SessionId } from './messages.ts';

export type Metadata = {
  /** The instance number, which is higher than that of any earlier file with this name. */
  readonly instance: number;
  readonly ephemeral: boolean;
  /** A right that is not listed is granted to every client. */
  readonly acl: { readonly [right in Right]?: readonly NodeId[] };
  readonly aclGeneration: number;
};

export type Holder = {
  readonly session: SessionId;
  readonly client: NodeId;
  readonly attempt: OpId;
  readonly grant: string;
  readonly lockDelay?: Millis;
};

export type Lock = {
  readonly mode: Mode;
  readonly holders: readonly Holder[];
  readonly generation: number;
  /** The slot in which the current lock-delay began, or null if there is none. */
  readonly closed: number | null;
  /** The length of the lock-delay, if a holder chose less than the cell's limit. */
  readonly delay?: Millis;
  /** The grant that ended last. */
  readonly after: string | null;
};

export type Database = {
  readonly epoch: number;
  /** `written` is the `seq` of the session's latest modification. */
  readonly sessions: {
    readonly [id: SessionId]: {
      readonly client: NodeId;
      readonly key: string;
      readonly written: number;
      /** The latest Open that created a file, and that file's instance. */
      readonly created?: { readonly seq: number; readonly instance: number };
    };
  };
  readonly locks: { readonly [file: string]: Lock };
  readonly files: { readonly [file: string]: File };
  /** A null entry marks a deleted file. */
  readonly metadata?: { readonly [file: string]: Metadata | null };
};
