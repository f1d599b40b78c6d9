/**
 * Decides which fault, if any, excuses a failure. Every protocol records the faults that did some damage, and says how
 * a fault can be traced to a failure. A fault that lost nothing is never recorded, so it excuses nothing.
 */
import type { Exemption } from './property.ts';
import type { NodeId, Params } from './protocol.ts';
import type { Moment, World } from './world.ts';

/** Returns the latest fault that passes the first of the `traces`, or else the second, and so on. */
export function findCause<F extends Exemption>(
  faults: readonly F[],
  ...traces: readonly ((fault: F) => boolean)[]
): Exemption | null {
  for (const trace of traces) {
    const fault = faults.findLast(trace);
    if (fault !== undefined) return { kind: fault.kind, node: fault.node, at: fault.at };
  }
  return null;
}

/** Like `findCause`, for traces that show only that the failure can depend on the fault. */
export function findPossibleCause<F extends Exemption>(
  faults: readonly F[],
  ...traces: readonly ((fault: F) => boolean)[]
): Exemption | null {
  const cause = findCause(faults, ...traces);
  return cause && { ...cause, uncertain: true };
}

/**
 * Damage can also spread in ways that no trace follows. If a property cannot fail with all rules on except after one of
 * these faults, the latest is presumed to be the cause. A rule that is switched off explains the failure instead.
 */
export function presumeCause(faults: readonly Exemption[], off: readonly unknown[]): Exemption | null {
  const latest = off.length === 0 ? findPossibleCause(faults, () => true) : null;
  return latest && { ...latest, presumed: true };
}

const doubtOf = ({ uncertain, presumed }: Exemption): number => Number(uncertain === true) + Number(presumed === true);

/** Returns the more certain cause, or the first if they are equally certain. */
export function betterCause(first: Exemption | null, second: Exemption | null): Exemption | null {
  return first === null || (second !== null && doubtOf(second) < doubtOf(first)) ? second : first;
}

/** Whether the description of a failure mentions this node. */
export function namesNode(params: Params, node: NodeId): boolean {
  return Object.values(params).some((value) => value === node || (Array.isArray(value) && value.includes(node)));
}

/** A failure that a property has just found. */
export interface FoundFailure<G = unknown, W = World> {
  readonly property: string;
  readonly params: Params;
  readonly observed: G;
  readonly world: W;
}

/**
 * What a protocol knows about the loss of a server's disk. A method that is absent, or returns undefined, leaves the
 * decision to the default in `checks/disk-faults.ts`.
 */
export interface DiskModel<M = unknown, D = unknown, G = unknown> {
  /** Whether the server has caught up with the disk that it lost. By default, `disk` must contain all of `lost`. */
  hasRegained?(disk: D, lost: D): boolean | undefined;
  /** Whether a message can spread the loss, as a vote does. By default any can, until the server has caught up. */
  spreadsLoss?(message: M, disk: D, lost: D): boolean | undefined;
  /** A single voter becomes the leader without sending a message, and spreads its loss by doing so. */
  readonly electsSilently?: boolean;
  /** Whether no disk can explain this failure, not even as a last resort. */
  isIndependent?(failure: FoundFailure): boolean;
  /** Returns false if this failure cannot depend on that disk. */
  affects?(fault: Exemption, failure: FoundFailure<G>): boolean;
}

/** The fault of a restart that replaces the server's disk; null for any other event. */
export function diskFaultIn({ choice, refused, world }: Moment): (Exemption & { readonly node: NodeId }) | null {
  if (choice?.type !== 'restart' || choice.disk === undefined || refused !== null) return null;
  return { kind: choice.disk === 'empty' ? 'empty-disk' : 'older-disk', node: choice.node, at: world.now };
}
