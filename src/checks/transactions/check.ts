/**
 * Checks a transaction history: which anomalies it contains, and which consistency models they rule out. It follows the
 * published definitions: Adya, Weak Consistency, 1999; Kingsbury and Alvaro, Elle: Inferring Isolation Anomalies from
 * Experimental Observations, VLDB 2020. Every reported anomaly is real, but others may leave no trace in the history.
 */
import { until } from '#base/run-to-end.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import type { HistoryVerdict } from '#checks/linearizability/result.ts';
import type { Plain } from '#model/protocol.ts';
import { Findings, type Anomaly } from './anomaly.ts';
import {
  weakerModels,
  ruledOutBy,
  type AnomalyName,
  type ConsistencyModel,
  type RuledOut,
} from './consistency-models.ts';
import { findingCycles } from './cycles.ts';
import { Dependencies, type Order } from './dependency-graph.ts';
import { ListVersions } from './list-append.ts';
import { addingOrders } from './order.ts';
import { RegisterVersions } from './rw-register.ts';
import { findingNoOrder } from './serial-order.ts';
import { idOf, readingTransactions, type Transaction } from './transaction.ts';
import type { Workload } from './workload.ts';

export interface TransactionCheckResult extends RuledOut {
  /** 'unknown' if no transaction observes another, or if the search reached its limit. */
  readonly verdict: HistoryVerdict;
  readonly unknown: 'unrelated' | 'limit' | null;
  readonly workload: Workload;
  readonly consistency: ConsistencyModel;
  /** The transactions in order of invocation. */
  readonly transactions: readonly Transaction[];
  /** The count of each anomaly, most severe first. Cycles are counted once per strongly connected component. */
  readonly counts: readonly (readonly [name: AnomalyName, count: number])[];
  /** Examples, most severe first. */
  readonly anomalies: readonly Anomaly[];
}

/**
 * Yields periodically. `initial` is the value of every register before its first write; lists always start empty.
 * Once `mustStop` returns true, the check ends with the anomalies that it has found so far.
 * Throws a TextError if the history contains anything but transactions of this workload.
 */
export function* checkingTransactions(
  events: readonly HistoryEvent[],
  workload: Workload,
  consistency: ConsistencyModel,
  initial: Plain = null,
  mustStop?: () => boolean,
): Generator<void, TransactionCheckResult> {
  const { all: transactions, timed } = yield* readingTransactions(events, workload, idOf(initial));
  const order = timed ? orderIn(consistency) : 'data';
  const versions =
    workload === 'list-append'
      ? new ListVersions(transactions)
      : new RegisterVersions(transactions, order, idOf(initial));
  const dependencies = new Dependencies(transactions.length);
  const findings = new Findings();
  function* findingAnomalies(): Generator<void, 'unrelated' | 'limit' | null> {
    yield* versions.analysing(dependencies, findings);
    yield* addingOrders(dependencies, transactions, order);
    const isLimited = yield* findingCycles(yield* dependencies.graph(), versions, order, findings);
    if (
      versions instanceof RegisterVersions &&
      findings.names.length === 0 &&
      weakerModels(consistency).has('serializable')
    )
      yield* findingNoOrder(transactions, idOf(initial), order === 'realtime', findings);
    // An aborted or intermediate read relates two transactions, although it adds no dependency.
    const isUnrelated = dependencies.isEmpty && findings.count('G1a') + findings.count('G1b') === 0;
    return isUnrelated ? 'unrelated' : isLimited ? 'limit' : null;
  }
  const doubt = yield* until(mustStop, findingAnomalies());
  const ruledOut = ruledOutBy(findings.names);
  const isViolated = [...ruledOut.not, ...ruledOut.alsoNot].includes(consistency);
  const unknown = isViolated ? null : doubt === undefined ? 'limit' : doubt;
  return {
    ...ruledOut,
    verdict: isViolated ? false : unknown === null ? true : 'unknown',
    unknown,
    workload,
    consistency,
    transactions,
    counts: findings.names.map((name) => [name, findings.count(name)]),
    anomalies: findings.examples,
  };
}

/** The order of transactions that a consistency model guarantees. */
function orderIn(consistency: ConsistencyModel): Order {
  const included = weakerModels(consistency);
  if (included.has('strong-read-uncommitted')) return 'realtime';
  return included.has('strong-session-read-uncommitted') ? 'process' : 'data';
}
