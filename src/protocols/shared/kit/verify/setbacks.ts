/**
 * A server that has backed off during a fault needs longer afterwards. Its own timeout cannot set the deadline, because
 * a server that backs off for no reason would never be late, so the observer counts the reasons.
 */
import type { Millis, NodeId } from '#model/protocol.ts';

/** A reply to one attempt at a transaction, after which `node` may double its timeout. */
export interface Setback {
  readonly tid: string;
  readonly node: NodeId;
  readonly attempt: number;
  readonly at: Millis;
}

const MOST_DOUBLINGS = 8;

/** Records each attempt once, and drops the transactions that the observer has forgotten. */
export function withSetback(
  setbacks: readonly Setback[],
  added: Setback,
  transactions: readonly { readonly tid: string }[],
): readonly Setback[] {
  const own = setbacks.filter(({ tid, node }) => tid === added.tid && node === added.node);
  if (own.length === MOST_DOUBLINGS || own.some(({ attempt }) => attempt === added.attempt)) return setbacks;
  return [...setbacks, added].filter(({ tid }) => transactions.some((known) => known.tid === tid));
}

/** The largest factor that faults explain: one doubling per setback until they ended, and one for a reply in flight. */
export function explainedFactor(setbacks: readonly Setback[], tid: string, node: NodeId, faultsEnded: Millis): number {
  const explained = setbacks.filter((one) => one.tid === tid && one.node === node && one.at <= faultsEnded);
  return 2 ** Math.min(explained.length + 1, MOST_DOUBLINGS);
}
