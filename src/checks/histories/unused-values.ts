/** Finds the parts of `value` that a model does not use: the results of updates, and the arguments of reads and locks. */
import { sameValue, valueKey } from '#checks/linearizability/model.ts';
import { isPair } from '#checks/linearizability/models/registers.ts';
import type { Operation } from '#checks/linearizability/pairing.ts';
import { quote } from '#checks/linearizability/strings/strings.ts';
import type { Plain } from '#model/protocol.ts';
import { isMap, isZero, READS, type HistoryEvent } from './event.ts';
import { isFailure, isSuccess } from './porcupine-operation.ts';
import { historyNote } from './strings/strings.ts';
import type { UnusedField } from './unused-fields.ts';
import { printableText } from './values.ts';

/** Every model that has these operations checks their results. */
export const OBSERVERS: ReadonlySet<string> = new Set([...READS, 'txn', 'propose', 'get-and-append']);
/** What these updates return cannot change what they did. */
const UNCONDITIONAL = ['add', 'append', 'increment', 'decrement', 'delete', 'enqueue'];

/** True if the update returned nothing, a word such as `ok`, or a part of its own request. */
export function isAcknowledged({ f, asked, answered, key = null }: Operation): boolean {
  if (answered === null || answered === true || sameValue(answered, asked) || sameValue(answered, key)) return true;
  if (answered === false) return f === 'cas' || f === 'delete';
  if (typeof answered === 'string' && answered !== '' && isSuccess(answered.replace(/^:/, ''))) return true;
  return f === 'cas' && isPair(asked) && asked.some((part) => sameValue(part, answered));
}

/** The successful updates, by name. */
export function updatesByName(operations: readonly Operation[]): ReadonlyMap<string, readonly Operation[]> {
  const updates = operations.filter(({ outcome, f }) => outcome === 'ok' && !OBSERVERS.has(f));
  return Map.groupBy(updates, ({ f }) => f);
}

/** `name` is the field that holds the results. */
export function unusedResults(operations: readonly Operation[], name: string): readonly UnusedField[] {
  return [...updatesByName(operations)].flatMap(([f, updates]): UnusedField[] => {
    const results = updates.filter((one) => !isAcknowledged(one));
    // A Go struct has the field even where it is unused. But if two increments return 0, one of them may have been lost.
    const mayCount = ['add', 'increment'].includes(f) && results.filter(({ answered }) => answered === 0).length > 1;
    if (results.length === 0 || (!mayCount && updates.every(({ answered }) => isZero(answered)))) return [];
    const { answered, return: end } = results.find((one) => !isZero(one.answered)) ?? results[0]!;
    const mayHaveFailed = results.some(
      (one) => typeof one.answered === 'string' && isFailure(one.answered.replace(/^:/, '')),
    );
    const text = historyNote(({ unused }) => unused.result(printableText(name), f, end!, quote(answered)));
    return [{ name, text, mayBe: 'returns', isDecisive: mayHaveFailed || !UNCONDITIONAL.includes(f) }];
  });
}

export function unusedArguments(operations: readonly Operation[]): readonly UnusedField[] {
  const report = ({ f, call, asked }: Operation, mayBe: 'key' | null): UnusedField => ({
    name: 'value',
    text: historyNote(({ unused }) => unused.argument(f, call, quote(asked))),
    mayBe,
    isDecisive: mayBe === null,
  });
  const found: UnusedField[] = [];
  const withoutArgument = operations.filter(
    ({ f, outcome }) =>
      outcome !== 'fail' &&
      (f === 'acquire' || f === 'release' || f === 'delete' || (READS.has(f) && outcome === 'ok')),
  );
  // Knossos copies the result of a read into its invocation, and a dequeue may have its element only there.
  const holdsResult = ({ f, asked, answered }: Operation): boolean =>
    READS.has(f) && sameValue(asked, f === 'dequeue' ? (answered ?? asked) : answered);
  const given = withoutArgument.find(
    (one) => !isZero(one.asked) && !sameValue(one.asked, one.key ?? null) && !holdsResult(one),
  );
  if (given !== undefined) {
    const varies = new Set(withoutArgument.map(({ asked }) => valueKey(asked))).size > 1;
    const isInPairs = operations.some(({ asked }) => isPair(asked) && sameValue(asked[0], given.asked));
    const isScalar = typeof given.asked !== 'object';
    if (varies || isInPairs || !isScalar) found.push(report(given, isScalar && given.key === undefined ? 'key' : null));
  }
  const others = operations.map(({ f, asked }) => (f === 'transfer' && isMap(asked) ? withoutTransfer(asked) : null));
  const first = others.find(isMap) ?? null;
  const differing = others.findIndex((one) => one !== null && !sameValue(one, first));
  return differing < 0 ? found : [...found, report(operations[differing]!, null)];
}

/** A step of a transaction is `[name key value]`. */
export function unusedStepParts(events: readonly HistoryEvent[]): readonly UnusedField[] {
  const isLong = (step: Plain): boolean => Array.isArray(step) && !isZero((step as readonly Plain[]).slice(3));
  for (const { index, f, value } of events) {
    const step = f === 'txn' && Array.isArray(value) ? (value as readonly Plain[]).find(isLong) : undefined;
    if (step === undefined) continue;
    const text = historyNote(({ unused }) => unused.step(index, quote(step)));
    return [{ name: 'value', text, mayBe: null, isDecisive: true }];
  }
  return [];
}

function withoutTransfer(fields: { readonly [field: string]: Plain }): Plain {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !/^:?(?:from|to|amount)$/.test(name)));
}
