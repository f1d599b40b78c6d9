/** Claims that nodes make to the observer about locks. Nodes never read them. */
import type { Fact, Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Mode } from './commands.ts';

/**
 * Why a grant ended:
 * - released: the attempt that owns it released it.
 * - expired: its lease or session expired.
 * - operator: `end-session` or `evict` ended it.
 * - removed: some other request ended it.
 * - lost: the service lost it in a disk failure or a failover.
 */
export type Ending = 'released' | 'expired' | 'operator' | 'removed' | 'lost';

/** `id` identifies one place in the queue and the grant that may follow from it. IDs are never reused. */
type Place = { readonly lock: string; readonly id: string; readonly client: NodeId; readonly mode: Mode };

/** The check that made the resource refuse a request. `holder` means that the lock service did not confirm the grant. */
export type Refusal =
  | { readonly check: 'token'; readonly highest: number }
  | { readonly check: 'version'; readonly read: number; readonly version: number }
  | { readonly check: 'owner' | 'holder' };

/** A read or write that reached the resource. `overwritten` lists the updates that the write erased. */
export type Access = {
  readonly kind: 'read' | 'write';
  readonly lock: string;
  readonly client: NodeId;
  readonly op: OpId;
  readonly grant: string;
  readonly token: number | null;
  readonly accepted: boolean;
  readonly refusal?: Refusal;
  /** The list after the access. */
  readonly value: string;
  readonly overwritten: readonly string[];
};

/** A change to a lock, according to the service's own records. */
export type LockChange =
  /** Only used by services with a queue. Each `attempt` should have one place. */
  | ({ readonly type: 'queued'; readonly attempt: string } & Place)
  /** `token` is null if the service has no fencing tokens. */
  | ({ readonly type: 'granted'; readonly token: number | null } & Place)
  /**
   * Ends a grant or a place in the queue, unless it has already ended. `at` gives the time if it ended between two
   * events.
   */
  | {
      readonly type: 'ended';
      readonly lock: string;
      readonly id: string;
      readonly why: Ending;
      readonly by?: NodeId;
      readonly at?: Millis;
    }
  /** The service has renewed the client's session or, if `id` is set, only that grant's lease. */
  | { readonly type: 'renewed'; readonly client: NodeId; readonly id?: string }
  | ({ readonly type: 'accessed' } & Access);

const CHANGES: ReadonlySet<string> = new Set(['queued', 'granted', 'ended', 'renewed', 'accessed']);

export function isLockChange(event: { readonly type: string }): event is LockChange {
  return CHANGES.has(event.type);
}

export interface LockClaims {
  /**
   * `index` is the log entry that caused the changes, which is needed because every server claims them. It is null if
   * there is no log.
   */
  locks: { readonly index: number | null; readonly changes: readonly LockChange[] };
  /** A waiting client was notified that the grant or place `by` has ended. */
  woke: { readonly lock: string; readonly by: string; readonly mode: Mode };
}

/** Builds the claim to pass to `turn.fact` after the write that makes the changes true. */
export function changed(...changes: readonly LockChange[]): Fact {
  return { type: 'claims', claim: 'locks', with: { index: null, changes } };
}
