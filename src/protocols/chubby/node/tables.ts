/** What the database holds. Optional fields are absent until a call needs them: snapshots are messages, and those of saved runs must not change. */
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Mode } from '#protocols/locks/node/commands.ts';
import type { File, Right, SessionId } from './messages.ts';

export type Metadata = {
  /** Higher than that of any earlier file of this name. */
  readonly instance: number;
  readonly ephemeral: boolean;
  /** A right that is not listed is everybody's. */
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
  /** The slot in which its lock-delay began; null: it has none now. */
  readonly closed: number | null;
  /** How long that is, if a holder has chosen less than the cell's bound. */
  readonly delay?: Millis;
  /** The grant that ended last. */
  readonly after: string | null;
};

export type Database = {
  readonly epoch: number;
  /** `written`: the `seq` of its latest modification. */
  readonly sessions: {
    readonly [id: SessionId]: { readonly client: NodeId; readonly key: string; readonly written: number };
  };
  readonly locks: { readonly [file: string]: Lock };
  readonly files: { readonly [file: string]: File };
  /** null: deleted. */
  readonly metadata?: { readonly [file: string]: Metadata | null };
};
