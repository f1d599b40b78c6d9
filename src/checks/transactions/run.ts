/** Checks the transactions of a lab run against a property that names a consistency model (`Property.isolation`). */
import { clientEvents } from '#checks/client-events.ts';
import type { History } from '#checks/history.ts';
import type { Verdict } from '#checks/properties.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import { errorSentence, sentenceIn, TextError } from '#model/sentence.ts';
import { checkingTransactions, type TransactionCheckResult } from './check.ts';
import { isRuledOut, type ConsistencyModel } from './consistency-models.ts';
import { explained } from './explain.ts';
import { anomalyStrings } from './strings/strings.ts';

/** `unknown` is the reason why the property could not be checked. `violated` is its first violation. */
export interface IsolationVerdict {
  readonly property: string;
  readonly violated: Verdict | null;
  readonly unknown: string | null;
  /** Set if that reason is the limit of the search for cycles. */
  readonly hasReachedLimit?: true;
}

/** Yields periodically. Returns null if the plugin has no such property. */
export function* checkingIsolation(
  plugin: ProtocolPlugin,
  history: History,
  language: Language,
): Generator<void, IsolationVerdict | null> {
  const { name: property = '', isolation } = plugin.properties.find((one) => one.isolation !== undefined) ?? {};
  if (isolation === undefined) return null;
  const model = isolation.model as ConsistencyModel;
  const events = clientEvents(history, plugin.exported!);
  const checkInSteps = (length: number) => checkingTransactions(events.slice(0, length), isolation.workload, model);
  let checkResult: TransactionCheckResult;
  try {
    checkResult = yield* checkInSteps(events.length);
  } catch (error) {
    // Manual requests may write the same value twice.
    if (!(error instanceof TextError)) throw error;
    return { property, violated: null, unknown: sentenceIn(errorSentence(error), language) };
  }
  if (checkResult.verdict !== false) {
    const { unknown } = checkResult;
    if (unknown === null) return { property, violated: null, unknown };
    const why = anomalyStrings[language].undecided[unknown];
    return { property, violated: null, unknown: why, ...(unknown !== 'unrelated' && { hasReachedLimit: true }) };
  }
  // Find the shortest prefix that contains an anomaly.
  let [sound, wrong] = [0, events.length];
  while (wrong - sound > 1) {
    const middle = Math.floor((sound + wrong) / 2);
    const part = yield* checkInSteps(middle);
    if (part.verdict === false) [wrong, checkResult] = [middle, part];
    else sound = middle;
  }
  const anomalies = checkResult.anomalies.filter(({ name }) => isRuledOut(model, name)).slice(0, 1);
  const { name, title, transactions, reasons } = explained({ ...checkResult, anomalies }, { events }, language)[0]!;
  const named = transactions.map((one) => ({ ...one, op: events[one.call]!.op }));
  const params = {
    anomaly: name,
    title,
    transactions: named.map((one) => [one.name, one.op, one.text]),
    reasons: reasons.map(({ text }) => text),
    ...Object.fromEntries(named.map((one) => [one.name, one.op])),
  };
  return { property, violated: { property, seq: events[wrong - 1]!.seq, params }, unknown: null };
}
