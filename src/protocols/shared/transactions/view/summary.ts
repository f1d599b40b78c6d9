/** The servers and clients of both commit protocols on the stage. With several transactions, each has a name and a colour. */
import { withRemark } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Label, NodeSummary, ShownValue } from '#model/stage-view.ts';
import type { Topics } from '#model/view.ts';
import type { NodeRecord } from '#model/world.ts';
import { sharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { orPlaceholder, storeValues } from '#protocols/shared/kit/view/stage.ts';
import { heldBy, waitsFor } from '#protocols/shared/transactions/node/locks.ts';
import type { Operation, Store, TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { colourOf, requestOf, shareOf } from '#protocols/shared/transactions/node/placement.ts';
import { commitStageStrings } from '#protocols/shared/transactions/strings/stage.ts';
import { lockedWrites, operationsLabel } from './stage.ts';
import { locksAt, requestsBy } from './topics.ts';

type Known = readonly { readonly tid: TransactionId }[];

interface Server {
  readonly id: NodeId;
  readonly record: NodeRecord;
  readonly store: Store;
  /** The transactions that it has not finished. */
  readonly open: readonly { readonly tid: TransactionId; readonly writes: Store }[];
  /** The transaction on the stage, to which the remaining fields refer. */
  readonly shown:
    | { readonly tid: TransactionId; readonly ops: readonly Operation[]; readonly owners: readonly NodeId[] }
    | undefined;
  readonly isCoordinator: boolean;
  readonly outcome: 'commit' | 'abort' | null;
  readonly detail: string;
  readonly note: string;
  /** Is shown if there are no values. */
  readonly placeholder: string;
}

export function summariseServer(server: Server, known: Known, language: Language): NodeSummary {
  const { record, open, shown, isCoordinator, outcome, detail, note } = server;
  const strings = commitStageStrings[language];
  const values = orPlaceholder(valuesOf(server, known.length > 1, language), server.placeholder);
  if (shown === undefined || known.length === 1) return { values, outcome, detail, note };
  const nameOf = ({ tid }: Known[number], isNumbered = false): string => {
    const { client, seq } = requestOf(tid);
    const hasOthers = known.map((one) => requestOf(one.tid)).some((one) => one.client === client && one.seq > 1);
    return strings.shortName(client, isNumbered || hasOthers ? seq : null);
  };
  const waiters = open.filter(({ tid }) => waitsFor(locksAt(record), tid).length > 0);
  const waiting = waiters.length === 0 ? '' : strings.waiting(waiters.map((one) => nameOf(one)));
  const other = open.find(({ tid }) => tid !== shown.tid);
  const tag = isCoordinator ? strings.coordinatesFor(nameOf(shown)) : detail;
  const remark = waiting === '' ? other && strings.stillOpen(nameOf(other, true)) : tag && waiting;
  // A coordinator's tag is taken by the name, and a server that is down has no tag.
  const displaced = record.status === 'down' ? outcome && tag : detail;
  const isInvolved = outcome !== null || open.some(({ tid }) => tid === shown.tid);
  // A server has the colour of the transaction that its tag is about.
  const owner = tag === '' ? (waiters[0] ?? (isInvolved ? shown : other)) : shown;
  return {
    values,
    outcome,
    detail: tag || waiting,
    note: note || (isCoordinator && displaced) || (remark ?? ''),
    epoch: owner === undefined ? null : colourOf(owner.tid),
  };
}

/**
 * A server's values and pending writes, followed by a badge with the outcome. Beside a value from another transaction,
 * the badge names its own operations, so that it is not read as the fate of that value.
 */
function valuesOf(
  { id, record, store, open, shown, outcome }: Server,
  areSeveral: boolean,
  language: Language,
): readonly ShownValue[] {
  const [words, strings] = [sharedStageStrings[language], commitStageStrings[language]];
  const coloured = (values: readonly ShownValue[], epoch: number | null): readonly ShownValue[] =>
    areSeveral ? values.map((value) => ({ ...value, epoch })) : values;
  const unlockedWrites = (writes: Store): readonly ShownValue[] =>
    storeValues(words, writes, 'pending').map((value) => ({ ...value, text: strings.notLocked(value.text) }));
  const pending = open.flatMap(({ tid, writes }) => {
    const isLocked = record.status === 'down' || heldBy(locksAt(record), tid).length > 0;
    return coloured(isLocked ? lockedWrites(words, writes) : unlockedWrites(writes), colourOf(tid));
  });
  // The last values are never left out, and a missing lock matters most.
  const values = [
    ...coloured(storeValues(words, store), null),
    ...pending.filter(({ icon }) => icon),
    ...pending.filter(({ icon }) => !icon),
  ];
  if (shown === undefined || outcome === null) return values;
  const share = shareOf(shown.ops, id, shown.owners);
  const isOwn = ([key, value]: readonly [string, string]): boolean =>
    outcome === 'commit' &&
    share.some((one) => one.key === key && (one.op === 'add' || (one.op === 'put' && one.value === value)));
  const word = strings.outcomes[outcome];
  const isClear = pending.length === 0 && Object.entries(store).every(isOwn);
  const text = isClear
    ? word
    : strings.outcomeOf(word, operationsLabel(words, share.length > 0 ? share : shown.ops).text);
  const badge: ShownValue = { text, state: 'plain', icon: outcome === 'commit' ? 'yes' : 'no' };
  return [...values, ...coloured([badge], colourOf(shown.tid))];
}

/** A client has the colour of its latest request, unless that is the only one. */
export function summariseClient(record: NodeRecord, id: NodeId, known: Known): NodeSummary {
  const own = `${id}.${requestsBy(record)}`;
  const isColoured = requestsBy(record) > 0 && known.some(({ tid }) => tid !== own);
  return { values: [], ...(isColoured && { epoch: colourOf(own) }) };
}

/** Names the transaction of a decision in flight, unless it is the one on the stage. */
export function withTransaction(
  label: Label,
  tid: TransactionId,
  topics: Topics | undefined,
  language: Language,
): Label {
  if ((topics?.[0] ?? tid) === tid) return label;
  const { client, seq } = requestOf(tid);
  return { text: withRemark(label.text, commitStageStrings[language].shortName(client, seq)) };
}
