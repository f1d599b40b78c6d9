/**
 * The result that Porcupine stores in its page, and whether the lab's own verdict agrees with it. Each partition lists
 * the longest valid orders that Porcupine found. An incomplete order means that the check failed or timed out.
 */
import type { HistoryCheckResult } from '#checks/linearizability/result.ts';
import { sameValue, valueKey } from '#checks/linearizability/model.ts';
import type { Plain } from '#model/protocol.ts';
import { sentence, sentenceIn, TextError, type Sentence } from '#model/sentence.ts';
import type { Fields, PageResult } from './event.ts';
import { fieldsOf, type PorcupineOperation } from './porcupine-operation.ts';
import { historyError, historyNote, historyNoteStrings } from './strings/strings.ts';

/** Operations are numbered through the whole page. */
export interface Partition {
  readonly operations: readonly number[];
  readonly orders: readonly (readonly number[])[];
}

/** Returns null for data without a result. Porcupine always writes `Largest`, even if it found no order. */
export function readPartitions(written: readonly Fields[]): readonly Partition[] | null {
  let count = 0;
  const partitions = written.map(({ history, partiallinearizations }, at): Partition => {
    const refuse = (): never => {
      throw historyError(null, (strings) => strings.badOrders(at + 1));
    };
    const listOf = (value: Plain): readonly Plain[] => (Array.isArray(value) ? value : refuse());
    const operations = listOf(history!).map(() => count++);
    const operationOf = (step: Plain): number => {
      const index = fieldsOf(step)?.['index'];
      return (typeof index === 'number' ? operations[index] : undefined) ?? refuse();
    };
    return { operations, orders: listOf(partiallinearizations ?? []).map((order) => listOf(order).map(operationOf)) };
  });
  return partitions.some(({ orders }, at) => orders.length > 0 || 'largest' in written[at]!) ? partitions : null;
}

function isComplete({ operations: { length }, orders }: Partition): boolean {
  return length === 0 || orders.some((order) => new Set(order).size === length);
}

type Totals = Pick<PageResult, 'partitions' | 'incomplete'>;

export function countPartitions(partitions: readonly Partition[]): Totals {
  return { partitions: partitions.length, incomplete: partitions.filter((one) => !isComplete(one)).length };
}

/** The operations that an order contains together with all that returned no later. `ends` holds the return times. */
export function explainedOperations(partition: Partition, ends: readonly bigint[]): readonly number[] {
  if (isComplete(partition)) return partition.operations;
  const byEnd = partition.operations.toSorted((a, b) => Number(ends[a]! - ends[b]!));
  const furthest = partition.orders.reduce((most, order) => {
    const ordered = new Set(order);
    return Math.max(
      most,
      byEnd.findIndex((one) => !ordered.has(one)),
    );
  }, 0);
  return byEnd.filter((one) => ends[one]! < ends[byEnd[furthest]!]!);
}

const STORE_OPERATIONS = ['get', 'read', 'put', 'write', 'append', 'cas', 'delete'];

/** The value that Porcupine's model accepted before any update, if it is the same for all keys and not empty. */
export function findInitialValue(
  partitions: readonly Partition[],
  operations: readonly PorcupineOperation[],
): Plain | undefined {
  if (!operations.every(({ f }) => STORE_OPERATIONS.includes(f))) return undefined;
  const seen: Plain[] = [];
  for (const order of partitions.flatMap(({ orders }) => orders)) {
    const updated = new Set<Plain>();
    for (const { f, key = null, type, asked, answered } of order.map((one) => operations[one]!)) {
      if (type === 'fail' || updated.has(valueKey(key))) continue;
      const isRead = f === 'get' || f === 'read';
      if (type === 'ok' && (isRead || f === 'cas')) seen.push(isRead ? answered : (asked as readonly Plain[])[0]!);
      if (!isRead) updated.add(valueKey(key));
    }
  }
  const [first = null] = seen;
  return first !== null && first !== '' && seen.every((value) => sameValue(value, first)) ? first : undefined;
}

/** A history that is not linearizable may still satisfy a weaker consistency model, but not the other way round. */
export function contradictsPage(page: PageResult, result: HistoryCheckResult, isWeaker: boolean): boolean {
  const { verdict, firstBad, operations, keys } = result;
  if (verdict === 'unknown') return false;
  if (page.incomplete === 0) return !verdict;
  if (isWeaker) return false;
  if (verdict) return true;
  if (firstBad !== null && page.explained.has(operations[firstBad.operation]!.call)) return true;
  const open = new Set(
    operations.filter(({ call }) => !page.explained.has(call)).map(({ key }) => valueKey(key ?? null)),
  );
  return keys?.failed.some((key) => !open.has(valueKey(key))) ?? false;
}

export function describeResult({ partitions, incomplete }: Totals): Sentence {
  return historyNote(({ porcupine }) =>
    incomplete === 0 ? porcupine.passed : porcupine.incomplete(incomplete, partitions),
  );
}

/** Adds Porcupine's result to the reason why the lab cannot check a page. Any other error is returned as it is. */
export function withPageResult(error: unknown, page: Totals | undefined): unknown {
  if (page === undefined || !(error instanceof TextError)) return error;
  return new TextError(
    sentence((language) =>
      historyNoteStrings[language].porcupine.afterError(
        sentenceIn(error.said, language),
        sentenceIn(describeResult(page), language),
      ),
    ),
  );
}
