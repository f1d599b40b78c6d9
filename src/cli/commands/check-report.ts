/** The output of `check` for one history, as a JSON document and as text. */
import { firstItems } from '#base/cut-list.ts';
import type { Promised } from '#checks/histories/question.ts';
import type { HistoryFormat } from '#checks/histories/read.ts';
import type { BadOperation, HistoryVerdict } from '#checks/linearizability/result.ts';
import type { CheckDetails, TransactionFindings } from '#library/types.ts';
import type { Plain } from '#model/protocol.ts';
import { cli } from '#cli/strings/strings.ts';

const strings = cli.check;

/** Includes the anomalies if the history consists of transactions. */
export interface CheckDocument extends CheckDetails, Partial<TransactionFindings> {
  readonly verdict: HistoryVerdict;
  /** Why the verdict is 'unknown'. */
  readonly undecided?: keyof typeof strings.undecided | 'nothing-to-judge';
  /** The earliest operation found that no order explains, and the index of its return. null: there is none, or it is not known. */
  readonly firstBad: { readonly index: number; readonly op: string; readonly key?: Plain } | null;
  /** The number of invocations, regardless of their outcome. */
  readonly operations: number;
  /** The wall-clock time for reading and checking. */
  readonly milliseconds: number;
  readonly format: HistoryFormat | 'run';
  readonly model: string;
  readonly consistency: Promised;
}

export interface Found {
  readonly document: CheckDocument;
  readonly firstBad: BadOperation | null;
}

export function report(name: string, found: Found): string {
  const { document } = found;
  const { operations, milliseconds, format, model, unchecked, uncheckedReasons, porcupine } = document;
  const lines = [
    strings.about(format, model, operations, milliseconds),
    ...firstItems(
      (document.unusedFields ?? []).map(({ text }) => text),
      LISTED_FIELDS,
    ),
    ...violationLines(found),
    ...[porcupine?.text, porcupine?.disagreement].flatMap((line) => line ?? []),
    ...anomalyLines(document).map(cut),
    strings.modelReason(model, document.modelReason),
    ...document.assumptions.map(strings.assumed),
    ...(operations === 0 ? [] : [strings.unchecked(unchecked, operations)]),
    ...uncheckedReasons.map(({ text }) => `  ${text}`),
    ...document.suggestions.map(({ option, value, reason }) => `${reason}: --${option} ${shellWord(value)}`),
  ];
  return `${name}: ${headline(document)}\n${lines.map((line) => `  ${line}\n`).join('')}`;
}

function headline(document: CheckDocument): string {
  const { verdict, consistency } = document;
  return verdict === 'unknown'
    ? strings.unknown(consistency, whyUnknown(document))
    : strings.verdict(verdict, consistency);
}

function whyUnknown({ undecided, operations, unchecked }: CheckDocument): string {
  if (operations === 0) return strings.nothingAsked;
  if (undecided !== 'nothing-to-judge') return strings.undecided[undecided!];
  return unchecked === operations ? strings.nothingAnswered : strings.nothingRead;
}

function violationLines({ document: { firstBad: bad, explanation, keys }, firstBad }: Found): readonly string[] {
  const json = (value: unknown): string => cut(JSON.stringify(value));
  const states = firstBad?.states ?? [];
  const key = bad?.key === undefined ? null : json(bad.key);
  return [
    ...(bad === null ? [] : [strings.firstBad(bad.index, cut(bad.op), key, firstBad?.mayNotBeFirst !== true)]),
    ...(explanation === undefined ? [] : [explanation]),
    ...(states.length === 0 ? [] : [strings.states(states.map(json), firstBad?.hasMoreStates === true)]),
    ...(keys === undefined
      ? []
      : [strings.failedKeys(cut(keys.failed.map(json).join(', ')), keys.failed.length, keys.total, keys.undecided)]),
  ];
}

/** Quotes a value so that it can be pasted into a POSIX shell. */
function shellWord(value: string): string {
  return /^[\w.,-]+$/.test(value) ? value : `'${value.replaceAll("'", String.raw`'\''`)}'`;
}

/** Lists each anomaly with its first example. */
function anomalyLines({ anomalies = [], not = [] }: Partial<TransactionFindings>): readonly string[] {
  return [
    ...anomalies.flatMap(({ name, count, examples: [example] }) => [
      strings.anomaly(name, count),
      ...example!.reasons.map((reason) => `  ${reason}`),
      ...example!.transactions.map(
        ({ name: who, call, line, text }) => `  ${strings.transaction(who, call, line, text)}`,
      ),
    ]),
    ...(not.length === 0 ? [] : [strings.ruledOut(not)]),
  ];
}

/** Truncates long values to keep the line readable. */
function cut(text: string): string {
  return text.length <= LONGEST ? text : `${text.slice(0, LONGEST)}… (${strings.characters(text.length)})`;
}

const LONGEST = 200;
const LISTED_FIELDS = 8;
