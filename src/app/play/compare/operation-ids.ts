/** Matches the operations of two runs, of which only one may have read a key before a plan's `write`. */
import type { Branch } from '#app/run/branch.ts';
import { isReadThenWrite } from '#app/run/user-actions.ts';
import { splitOperationId } from '#model/operation.ts';
import type { NodeId, OpId } from '#model/protocol.ts';

type ClientState = { readonly operations: number; readonly queue: readonly unknown[] };

/**
 * Returns a function that gives the id which an operation would have without those reads, or null for such a read. It
 * knows the events up to `seq`.
 */
export function comparableIds({ plugin, moments }: Branch, seq: number): (op: OpId) => OpId | null {
  if (plugin.protocol.readFirst === undefined) return (op) => op;
  const reads = new Map<NodeId, number[]>();
  for (let at = 1; at <= seq; at++) {
    const { choice, refused, world } = moments[at]!;
    const write = world.restOfLine?.[0];
    if (write === undefined || choice?.type !== 'request' || refused !== null || !isReadThenWrite(choice, write))
      continue;
    const { operations, queue } = world.nodes[choice.node]!.state as ClientState;
    reads.set(choice.node, [...(reads.get(choice.node) ?? []), operations + queue.length]);
  }
  return (op) => {
    const [client, number] = splitOperationId(op);
    const earlier = reads.get(client)?.filter((read) => read <= number) ?? [];
    if (earlier.length === 0) return op;
    return earlier.includes(number) ? null : `${client}.${number - earlier.length}`;
  };
}
