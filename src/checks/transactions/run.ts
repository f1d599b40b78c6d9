/** The transactions of a run of the lab, judged for a law that names a consistency model (`Law.isolation`). */
import { items } from '#base/sequence.ts';
import type { HistoryEvent } from '#checks/histories/event.ts';
import type { History } from '#checks/history.ts';
import type { Verdict } from '#checks/properties.ts';
import type { Exhibit } from '#model/plugin.ts';
import type { Language } from '#model/language.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import { errorSentence, TextError } from '#model/sentence.ts';
import { checkingTransactions, type TransactionJudgement } from './check.ts';
import { isRuledOut, type ConsistencyModel } from './consistency-models.ts';
import { explained } from './explain.ts';
import { anomalyWords } from './strings/strings.ts';

/** `unknown`: why it cannot be said whether the law holds; `broken`: where it first does not. */
export interface IsolationVerdict {
  readonly law: string;
  readonly broken: Verdict | null;
  readonly unknown: string | null;
}

/** An event, with its operation and its moment. */
type RunEvent = HistoryEvent & { readonly op: OpId; readonly seq: number };

const TYPES = { ok: 'ok', fail: 'fail', unknown: 'info' } as const;

/** Yields now and then. null: the exhibit has no such law. */
export function* judgingIsolation(
  exhibit: Exhibit,
  history: History,
  language: Language,
): Generator<void, IsolationVerdict | null> {
  const { name: law = '', isolation } = exhibit.laws.find((one) => one.isolation !== undefined) ?? {};
  if (isolation === undefined) return null;
  const model = isolation.model as ConsistencyModel;
  const events = eventsOf(exhibit, history);
  const judging = (length: number) => checkingTransactions(events.slice(0, length), isolation.workload, model);
  let judgement: TransactionJudgement;
  try {
    judgement = yield* judging(events.length);
  } catch (error) {
    // Requests by hand may write a value twice.
    if (!(error instanceof TextError)) throw error;
    return { law, broken: null, unknown: errorSentence(error)[language] };
  }
  if (judgement.verdict !== false) {
    const { unknown } = judgement;
    return { law, broken: null, unknown: unknown === null ? null : anomalyWords[language].undecided[unknown] };
  }
  // The shortest beginning that shows an anomaly.
  let [sound, wrong] = [0, events.length];
  while (wrong - sound > 1) {
    const middle = Math.floor((sound + wrong) / 2);
    const part = yield* judging(middle);
    if (part.verdict === false) [wrong, judgement] = [middle, part];
    else sound = middle;
  }
  const anomalies = judgement.anomalies.filter(({ name }) => isRuledOut(model, name)).slice(0, 1);
  const { name, title, transactions, reasons } = explained({ ...judgement, anomalies }, { events }, language)[0]!;
  const named = transactions.map((one) => ({ ...one, op: events[one.call]!.op }));
  const terms = {
    anomaly: name,
    title,
    transactions: named.map((one) => [one.name, one.op, one.text]),
    reasons: reasons.map(({ text }) => text),
    ...Object.fromEntries(named.map((one) => [one.name, one.op])),
  };
  return { law, broken: { law, seq: events[wrong - 1]!.seq, terms }, unknown: null };
}

/** A client goes on as another process after an operation that is still open, or whose outcome is unknown. */
function eventsOf({ exported }: Exhibit, { operations }: History): readonly RunEvent[] {
  const events: Omit<RunEvent, 'index'>[] = [];
  const last = new Map<NodeId, { readonly process: OpId; readonly ended: number }>();
  for (const { op, client, command, invoked, returned } of items(operations)) {
    const asked = exported!(command, null, null);
    if (asked === null) continue;
    const before = last.get(client);
    const process = before !== undefined && before.ended < invoked.seq ? before.process : op;
    last.set(client, { process, ended: returned === null || returned.outcome === 'unknown' ? Infinity : returned.seq });
    events.push({ ...asked, process, type: 'invoke', op, seq: invoked.seq });
    if (returned === null) continue;
    const { outcome, result, seq } = returned;
    events.push({ ...exported!(command, outcome, result)!, process, type: TYPES[outcome], op, seq });
  }
  return events.sort((a, b) => a.seq - b.seq).map((event, index) => ({ ...event, index }));
}
