/** What nodes tell the observer about locks. No node reads it. */
import type { Fact, Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Mode } from './commands.ts';

/**
 * released: by the attempt that it belongs to; expired: its own lease or session ran out; operator: `end-session`, `evict`;
 * removed: by anybody else; lost: the service forgot it, with a disk or in a failover.
 */
export type Ending = 'released' | 'expired' | 'operator' | 'removed' | 'lost';

/** `id` names one place in the queue and the grant that may follow from it, and is never used again. */
type Place = { readonly lock: string; readonly id: string; readonly client: NodeId; readonly mode: Mode };

/** A read or a write that came to the resource. `overwritten`: updates that the write has erased. */
export type Access = {
  readonly kind: 'read' | 'write';
  readonly lock: string;
  readonly client: NodeId;
  readonly op: OpId;
  readonly grant: string;
  readonly token: number | null;
  readonly accepted: boolean;
  /** The list after it. */
  readonly value: string;
  readonly overwritten: readonly string[];
};

/** What became of a lock, by the truth of the service. */
export type LockChange =
  /** Only where there is a queue. One `attempt` should have one place. */
  | ({ readonly type: 'queued'; readonly attempt: string } & Place)
  /** `token` null: the service has none. */
  | ({ readonly type: 'granted'; readonly token: number | null } & Place)
  /** Of a grant or of a place in the queue; nothing if it has ended already. `at`: it ended between two events, at that time. */
  | {
      readonly type: 'ended';
      readonly lock: string;
      readonly id: string;
      readonly why: Ending;
      readonly by?: NodeId;
      readonly at?: Millis;
    }
  /** The service has begun the session of that client anew; `id`: only the lease of that grant. */
  | { readonly type: 'renewed'; readonly client: NodeId; readonly id?: string }
  | ({ readonly type: 'accessed' } & Access);

const CHANGES: ReadonlySet<string> = new Set(['queued', 'granted', 'ended', 'renewed', 'accessed']);

export function isLockChange(event: { readonly type: string }): event is LockChange {
  return CHANGES.has(event.type);
}

export interface LockClaims {
  /** `index`: of the entry of the log that caused them, for every server claims them; null: there is no log. */
  locks: { readonly index: number | null; readonly changes: readonly LockChange[] };
  /** A waiting client was notified that the grant or place `by` has ended. */
  woke: { readonly lock: string; readonly by: string; readonly mode: Mode };
}

/** For `turn.fact`, after the write that makes the changes true. */
export function changed(...changes: readonly LockChange[]): Fact {
  return { type: 'claims', claim: 'locks', with: { index: null, changes } };
}
