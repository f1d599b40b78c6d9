/** What a verdict rests on: why the model was chosen, what was assumed, and which operations were not checked. */
import { sameValue, type Model } from '#checks/linearizability/model.ts';
import { balancesOf, totalOf } from '#checks/linearizability/models/bank.ts';
import { needsEmpty } from '#checks/linearizability/models/queue-order.ts';
import { isPair } from '#checks/linearizability/models/registers.ts';
import { isDropped, type Operation } from '#checks/linearizability/pairing.ts';
import { partitions } from '#checks/linearizability/partitions.ts';
import { quote } from '#checks/linearizability/strings/strings.ts';
import { byReturn, finalReads, isSuccessfulRead } from '#checks/linearizability/timeline.ts';
import type { Transaction } from '#checks/transactions/transaction.ts';
import type { Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import type { ModelChoice, WorkloadChoice } from './choose-checker.ts';
import { isZero, READS, type ReadEvents } from './event.ts';
import type { HistoryNoteStrings } from './strings/en-notes.ts';
import { historyNote } from './strings/strings.ts';

export type UncheckedKind = keyof HistoryNoteStrings['unchecked'];

export interface Coverage {
  /** Why the model was chosen. */
  readonly reason: Sentence;
  readonly assumptions: readonly Sentence[];
  /** The number of operations, whatever their outcome. */
  readonly operations: number;
  /** The number of them whose result was not checked, and the same by cause. */
  readonly unchecked: number;
  readonly causes: readonly { readonly kind: UncheckedKind; readonly count: number; readonly text: Sentence }[];
  /** No read succeeded and no other operation has a result that could be checked, so the verdict says nothing. */
  readonly isEmpty: boolean;
}

type Assumption = (strings: HistoryNoteStrings['assumed']) => string | undefined;

export function modelCoverage({ notes = [] }: ReadEvents, choice: ModelChoice): Coverage {
  const { model, operations, consistency } = choice;
  const finals = new Set<Operation>();
  for (const places of consistency === 'convergent' ? partitions(model, operations) : []) {
    const part = places.map((place) => operations[place]!).filter((one) => !isDropped(model, one));
    for (const read of finalReads(part)) finals.add(part[read]!);
  }
  const causeOf = (operation: Operation): UncheckedKind | null => {
    if (isDropped(model, operation) || (operation.outcome === 'fail' && operation.f !== 'cas')) return 'failed';
    if (operation.outcome === 'unknown') return 'indeterminate';
    if (model.checkedAs !== undefined && isNilRead(operation)) return 'nil-read';
    if (consistency === 'convergent' && operation.f === 'read' && !finals.has(operation)) return 'non-final-read';
    return consistency === 'constant-total' && operation.f === 'transfer' ? 'transfer' : null;
  };
  // The dequeues into which a drain was expanded share its call.
  const invoked = operations.filter(({ call }, place) => operations[place + 1]?.call !== call);
  const assumptions = model.name === 'spec' || invoked.length === 0 ? [] : modelAssumptions(choice);
  const found = coverage(choice.reason, [...notes, ...sentencesOf(assumptions)], invoked.map(causeOf));
  return { ...found, isEmpty: found.isEmpty || !operations.some((one) => observes(model, one)) };
}

/** These succeed in every state, so only other operations can show their effect. */
const BLIND_UPDATES = ['write', 'put', 'append', 'add', 'enqueue', 'transfer', 'increment', 'remove', 'delete'];

function observes(model: Model, operation: Operation): boolean {
  const { f, asked, answered, outcome } = operation;
  if (outcome !== 'ok') return outcome === 'fail' && f === 'cas' && !isDropped(model, operation);
  if (model.name === 'spec' || model.updatesObserve === true) return true;
  if (f === 'txn') return (asked as readonly (readonly Plain[])[]).some(([step]) => step !== 'w' && step !== 'write');
  return !BLIND_UPDATES.includes(f) || (f === 'delete' && typeof answered === 'boolean');
}

export function transactionCoverage(
  { notes = [], events }: ReadEvents,
  { reason, workload, initial = null }: WorkloadChoice,
  transactions: readonly Transaction[],
): Coverage {
  const isUntimed = transactions.length > 0 && !events.some(({ type }) => type === 'invoke');
  const assumptions = sentencesOf([
    (strings) => (workload === 'list-append' ? strings.emptyLists : strings.initial(quote(initial), true)),
    isUntimed && ((strings) => strings.untimed),
  ]);
  const causes = transactions.map(({ outcome }) =>
    outcome === 'ok' ? null : outcome === 'fail' ? 'failed' : 'indeterminate',
  );
  return coverage(reason, [...notes, ...assumptions], causes);
}

function coverage(
  reason: Sentence,
  assumptions: readonly Sentence[],
  all: readonly (UncheckedKind | null)[],
): Coverage {
  const counts = new Map<UncheckedKind, number>();
  for (const kind of all) if (kind !== null) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  const causes = [...counts].map(([kind, count]) => ({
    kind,
    count,
    text: historyNote((strings) => strings.unchecked[kind](count)),
  }));
  const unchecked = causes.reduce((sum, { count }) => sum + count, 0);
  return { reason, assumptions, operations: all.length, unchecked, causes, isEmpty: unchecked === all.length };
}

function sentencesOf(assumptions: readonly (Assumption | false)[]): readonly Sentence[] {
  return assumptions
    .flatMap((say) => (say === false ? [] : [historyNote((strings) => say(strings.assumed) ?? '')]))
    .filter(({ en }) => en !== '');
}

export function skipsNilReads({ causes }: Coverage): boolean {
  return causes.some(({ kind }) => kind === 'nil-read');
}

function isNilRead({ f, answered }: Operation): boolean {
  if (f !== 'txn') return f === 'read' && answered === null;
  return (answered as readonly (readonly Plain[])[]).some(
    ([name, , value = null]) => (name === 'r' || name === 'read') && value === null,
  );
}

function modelAssumptions(choice: ModelChoice): readonly (Assumption | false)[] {
  const { model, operations, consistency, returns } = choice;
  const { name } = model;
  const succeeded = operations.filter(({ outcome }) => outcome === 'ok');
  const reads = succeeded.filter(({ f }) => READS.has(f));
  const hasPairs =
    name !== 'versioned-register' &&
    reads.length > 0 &&
    succeeded.every(({ key, asked, answered }) => key === undefined && isPair(answered ?? asked));
  const isMarked = operations.some(({ final }) => final);
  return [
    ...initialAssumptions(choice),
    (strings) => strings.models[name],
    (name === 'set' || name === 'counter') &&
      reads.some(({ answered }) => answered === null) &&
      ((strings) => strings.nilIs(name === 'set' ? '[]' : '0')),
    succeeded.some(needsEmpty) && ((strings) => strings.emptyDequeue),
    returns !== undefined && ((strings) => strings.updateResults(returns)),
    reads.some(({ f, asked, answered }) => f !== 'dequeue' && !isZero(asked) && !sameValue(asked, answered)) &&
      ((strings) => strings.readArguments),
    name === 'set' && consistency === 'convergent' && ((strings) => strings.repeatedMembers),
    hasPairs && ((strings) => strings.pairsAreValues),
    consistency === 'convergent' && ((strings) => (isMarked ? strings.markedFinal : strings.lastReadsFinal)),
  ];
}

function initialAssumptions({ model, operations, initial }: ModelChoice): readonly (Assumption | false)[] {
  const hasKeys = operations.some(({ key }) => key !== undefined);
  if (model.name === 'transactional-store' && initial === undefined) return [(strings) => strings.emptyStore];
  if (model.name.endsWith('multi-register') && initial === undefined) return [(strings) => strings.unwrittenRegisters];
  if (model.invariants?.['constant-total'] === undefined || typeof initial === 'object')
    return [(strings) => strings.initial(quote(initial ?? model.initial), hasKeys && model.touches === undefined)];
  const first = byReturn(operations).find((place) => isSuccessfulRead(operations[place]!));
  const balances =
    first === undefined || hasKeys || initial !== undefined ? null : balancesOf(operations[first]!.answered);
  return [
    (strings) => strings.initialBalances,
    balances !== null && ((strings) => strings.firstTotal(totalOf(balances))),
  ];
}
