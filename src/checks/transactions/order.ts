/** Adds real-time order and process order: which transactions ended before others began. */
import { EDGE, type Dependencies, type Order } from './dependency-graph.ts';
import { SLICE, type Transaction } from './transaction.ts';

/** `transactions` must be in invocation order. Aborted ones are ignored. */
export function* addingOrders(
  dependencies: Dependencies,
  transactions: readonly Transaction[],
  order: Order,
): Generator<void, void> {
  if (order === 'data') return;
  const live = [...transactions.keys()].filter((at) => transactions[at]!.outcome !== 'fail');
  const processes = Map.groupBy(live, (at) => transactions[at]!.process);
  for (const own of processes.values()) yield* addingOrder(dependencies, transactions, own, EDGE.process);
  if (order === 'realtime') yield* addingOrder(dependencies, transactions, live, EDGE.realtime);
}

/**
 * A completed transaction points to a junction, which points to the transactions that begin later and to the next
 * junction.
 */
function* addingOrder(
  dependencies: Dependencies,
  transactions: readonly Transaction[],
  chosen: readonly number[],
  kind: number,
): Generator<void, void> {
  const ending = chosen
    .filter((at) => transactions[at]!.return !== null)
    .sort((a, b) => transactions[a]!.return! - transactions[b]!.return!);
  let ended = 0;
  let junction: number | null = null;
  for (const [count, at] of chosen.entries()) {
    if (count % SLICE === 0) yield;
    const { call } = transactions[at]!;
    const from = ended;
    while (ended < ending.length && transactions[ending[ended]!]!.return! < call) ended += 1;
    if (ended > from) {
      const next = dependencies.junction();
      if (junction !== null) dependencies.add(junction, next, EDGE.on);
      for (const before of ending.slice(from, ended)) dependencies.add(before, next, kind);
      junction = next;
    }
    if (junction !== null) dependencies.add(junction, at, EDGE.on);
  }
}
