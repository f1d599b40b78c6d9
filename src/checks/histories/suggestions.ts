/** Other ways to check a history that the user may have meant, or that check more of it. `answer.ts` tries each of them. */
import { sameValue } from '#checks/linearizability/model.ts';
import { overdraftBank } from '#checks/linearizability/models/bank.ts';
import { isPair, pair } from '#checks/linearizability/models/registers.ts';
import { RETURNED_VALUES } from '#checks/linearizability/models/update-results.ts';
import { versionedKeyValue } from '#checks/linearizability/models/versioned.ts';
import { UPDATES, type Operation } from '#checks/linearizability/pairing.ts';
import { INVARIANTS, type HistoryCheckResult } from '#checks/linearizability/result.ts';
import type { Plain } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';
import type { HistoryOutcome } from './check-history.ts';
import type { CheckerChoice, ModelChoice } from './choose-checker.ts';
import { skipsNilReads, type Coverage } from './coverage.ts';
import type { ReadEvents } from './event.ts';
import { fieldsIn, type Question } from './question.ts';
import type { HistoryNoteStrings } from './strings/en-notes.ts';
import type { UnusedField } from './unused-fields.ts';
import { printableText } from './values.ts';

export interface Suggestion {
  readonly option: keyof Question;
  /** As the user would type it. */
  readonly value: string;
  /** When, or for what, to use it. */
  readonly reason: Sentence;
}

export interface Candidate extends Omit<Suggestion, 'reason'> {
  /** The option with its parsed value, if that differs from `value`. */
  readonly change?: Question;
  /** It is suggested only if the history passes with it. */
  readonly mustPass: boolean;
  /** `passes` is what the trial found, or null if it reached no verdict. */
  readonly reason: (strings: HistoryNoteStrings['suggestions'], passes: boolean | null) => string;
}

function candidate(option: Candidate['option'], value: string, reason: Candidate['reason']): Candidate {
  return { option, value, mustPass: false, reason };
}

function remedy(option: Candidate['option'], value: string, reason: Candidate['reason']): Candidate {
  return { option, value, mustPass: true, reason };
}

/** Adds fields to a list of an option. */
export function withField(list: string | undefined, ...names: readonly string[]): string {
  return [...new Set([...fieldsIn(list), ...names])].join(',');
}

/** The options that say what unused fields mean. */
export function fieldCandidates(
  { versions }: ReadEvents,
  { model }: CheckerChoice,
  fields: readonly UnusedField[],
  { key, ignore }: Question,
  mostKeys: number,
): readonly Candidate[] {
  const named = (use: UnusedField['mayBe']): readonly string[] =>
    fields.filter(({ mayBe }) => mayBe === use).map(({ name }) => name);
  const all = [...new Set(fields.map(({ name }) => name))];
  return [
    ...(versions !== undefined && model?.name !== versionedKeyValue.name && all.includes(versions.field)
      ? [candidate('model', versionedKeyValue.name, (strings, passes) => strings.versions(passes))]
      : []),
    ...named('time').map((name) =>
      candidate('time', name, (strings, passes) => strings.time(printableText(name), passes)),
    ),
    ...named('key')
      .slice(0, mostKeys)
      .map((name) =>
        candidate('key', withField(key, name), (strings, passes) => strings.key(printableText(name), passes)),
      ),
    ...(named('returns').length === 0 ? [] : RETURNED_VALUES).map((which) =>
      candidate('returns', which, (strings, passes) => strings.returns(which, passes)),
    ),
    candidate('ignore', withField(ignore, ...all), (strings, passes) => strings.ignore(all.map(printableText), passes)),
  ];
}

export function otherCandidates(
  choice: CheckerChoice,
  { checkResult, transactions, coverage }: HistoryOutcome,
  { key }: Question,
): readonly Candidate[] {
  if (choice.workload !== null) {
    const isOpen = choice.workload === 'rw-register' && choice.initial === undefined;
    const garbage = isOpen ? transactions!.anomalies.find(({ name }) => name === 'garbage-read') : undefined;
    return initialCandidate(garbage?.values[0] ?? null);
  }
  if (checkResult.verdict === true) return stricterChecks(choice, coverage);
  const { model, consistency, operations } = choice;
  const weaker = consistency === 'linearizable' ? INVARIANTS.filter((name) => model.invariants?.[name]) : [];
  const hasPairs =
    key === undefined &&
    operations.every((one) => one.key === undefined && (one.outcome !== 'ok' || isPair(one.answered ?? one.asked)));
  return [
    ...initialCandidate(unwrittenValue(choice, checkResult)),
    ...(hasPairs ? [remedy('key', 'value', (strings) => strings.pairs)] : []),
    ...(model.name === 'bank' ? [remedy('model', overdraftBank.name, (strings) => strings.overdrafts)] : []),
    ...weaker.map((name) => remedy('consistency', name, (strings) => strings.invariants[name])),
  ];
}

/** Naming the model gives the lab's verdict even if it contradicts a Porcupine page. */
export function ownVerdictCandidate(choice: CheckerChoice): Candidate {
  return candidate('model', choice.workload ?? choice.model.name, (strings, passes) => strings.ownVerdict(passes));
}

function stricterChecks(
  { model: { name, checkedAs }, consistency }: ModelChoice,
  coverage: Coverage,
): readonly Candidate[] {
  if (skipsNilReads(coverage))
    return [candidate('model', checkedAs!, (strings, passes) => strings.checkNilReads(passes))];
  if (coverage.isEmpty) return [];
  if (name === 'unordered-queue')
    return [candidate('model', 'fifo-queue', (strings, passes) => strings.checkOrder(passes))];
  return consistency === 'convergent'
    ? [candidate('consistency', 'linearizable', (strings, passes) => strings.checkAllReads(passes))]
    : [];
}

const LONGEST_INITIAL = 60;

function initialCandidate(initial: Plain): readonly Candidate[] {
  const text = JSON.stringify(initial);
  return initial === null || text.length > LONGEST_INITIAL
    ? []
    : [{ ...remedy('initial', text, (strings) => strings.initial(text)), change: { initial } }];
}

const REGISTERS = ['register', 'cas-register', 'cas-register-strict', 'knossos-register', 'key-value'];

/** What the first wrong operation saw, if no operation can have produced it. Otherwise null. */
function unwrittenValue(
  { model, operations, initial }: ModelChoice,
  { firstBad, operations: checked }: HistoryCheckResult,
): Plain {
  if (firstBad === null || initial !== undefined) return null;
  const bad = operations.find(({ call }) => call === checked[firstBad.operation]!.call)!;
  const seen = bad.f === 'cas' ? pair(bad)[0] : bad.f === 'read' || bad.f === 'get' ? bad.answered : null;
  const updates = operations.filter(({ f, key = null }) => UPDATES.has(f) && sameValue(key, bad.key ?? null));
  if (!REGISTERS.includes(model.name)) {
    const hasForm = model.name === 'counter' ? Number.isInteger(seen) : model.name === 'set' && Array.isArray(seen);
    return hasForm && updates.every(({ call }) => call > bad.return!) ? seen : null;
  }
  const writes = (update: Operation): boolean =>
    update.f === 'append' || sameValue(update.f === 'cas' ? pair(update)[1] : update.asked, seen);
  return updates.some(writes) ? null : seen;
}
