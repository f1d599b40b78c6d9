/** Looks up operations by id or by client, for the Clients tab and the status bar. */
import { entriesOf, lookUp } from '#base/persistent-map.ts';
import { at, items } from '#base/sequence.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { History, Operation } from '#ui/run/now.ts';

export function operationOf({ operations, pending }: History, op: OpId): Operation | null {
  const index = lookUp(pending, op);
  if (index !== undefined) return at(operations, index) ?? null;
  return items(operations).find((operation) => operation.op === op) ?? null;
}

/** Returns a client's operations, newest first. */
export function operationsOf(history: History, client: NodeId): readonly Operation[] {
  return items(history.operations)
    .filter((operation) => operation.client === client)
    .toReversed();
}

/** The number of recent operations that all clients show together, and the least that each one shows. */
const RECENT = { inAll: 6, each: 2 } as const;

/** What one of several clients shows while its history is folded. `operations` are newest first. */
export function foldOperations(
  operations: readonly Operation[],
  clientCount: number,
  isMarked: (operation: Operation) => boolean,
): readonly Operation[] {
  if (clientCount === 1) return operations;
  const recent = Math.max(RECENT.each, Math.floor(RECENT.inAll / clientCount));
  const kept = operations.filter((one, index) => index < recent || one.returned === null || isMarked(one));
  // The button that unfolds them takes a row too.
  return kept.length + 1 < operations.length ? kept : operations;
}

/** Returns the pending operations in the order in which they were called. */
export function waitingIn({ operations, pending }: History): readonly Operation[] {
  return entriesOf(pending)
    .map(([, index]) => index)
    .toSorted((a, b) => a - b)
    .flatMap((index) => at(operations, index) ?? []);
}
