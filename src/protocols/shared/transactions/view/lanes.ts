/** What the charts of both commit protocols add when a run has several transactions: names, colours and lock waits. */
import { withLabel } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import type { Lane, LanesPanel, Span } from '#model/panels/panels.ts';
import type { Topics } from '#model/view.ts';
import type { World } from '#model/world.ts';
import { sharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { heldBy, waitsFor } from '#protocols/shared/transactions/node/locks.ts';
import type { Operation, TransactionId } from '#protocols/shared/transactions/node/operations.ts';
import { colourOf, operationOf, requestOf } from '#protocols/shared/transactions/node/placement.ts';
import { commitStageStrings, type CommitStrings } from '#protocols/shared/transactions/strings/stage.ts';
import { operationsLabel } from './stage.ts';
import { locksAt, requestsBy } from './topics.ts';

export interface Chart {
  readonly tid: TransactionId;
  readonly ops: readonly Operation[];
  readonly panel: LanesPanel;
}

/** Puts the charts of the topics first. */
export function arrangeCharts(
  charts: readonly Chart[],
  topics: Topics,
  world: World,
  language: Language,
): readonly LanesPanel[] {
  const strings = commitStageStrings[language];
  const requests = Object.values(world.nodes).reduce((sum, record) => sum + requestsBy(record), 0);
  if (charts.length === 1 && requests <= 1) return [charts[0]!.panel];
  const first = topics.flatMap((topic) => charts.filter(({ tid }) => tid === topic));
  return [...new Set([...first, ...charts])].map(({ tid, ops, panel }, index) => {
    const name = strings.transaction(...nameParts(tid, world), tid !== operationOf({ tid }));
    const command = operationsLabel(sharedStageStrings[language], ops).text;
    const rivals = first.flatMap((other) => (other.tid === tid ? [] : other.panel.lanes));
    return {
      ...panel,
      title: withLabel(name, command),
      identity: { name, command, epoch: colourOf(tid) },
      isCompanion: index > 0 && index < first.length,
      lanes: panel.lanes.map((lane) => ({ ...lane, spans: spansWithLocks(lane, rivals, tid, world, strings) })),
    };
  });
}

/** A transaction's client, and its number unless that client has sent only one. */
function nameParts(tid: TransactionId, { nodes }: World): readonly [string, number | null] {
  const { client, seq } = requestOf(tid);
  return [client, nodes[client] && requestsBy(nodes[client]) === 1 ? null : seq];
}

/** Gives a wait for a lock its own bar, and labels the bar of a transaction that its `rivals` have waited for. */
function spansWithLocks(
  { node, spans, locks }: Lane,
  rivals: readonly Lane[],
  tid: TransactionId,
  world: World,
  strings: CommitStrings,
): readonly Span[] {
  const table = locksAt(world.nodes[node]!);
  const wasAwaited = rivals.some((lane) => lane.node === node && lane.locks.some(({ state }) => state === 'waiting'));
  const wanted = heldBy(table, tid).filter((key) => wasAwaited || table[key]!.waiting.length > 0);
  const [awaited] = waitsFor(table, tid);
  const withHolding = (span: Span): Span =>
    span.to !== null || wanted.length === 0
      ? span
      : { ...span, lock: 'held', label: strings.holds(wanted, span.kind === 'working' ? null : span.label) };
  return spans.flatMap((span): readonly Span[] => {
    if (span.kind !== 'working') return [withHolding(span)];
    if (span.to === null && awaited !== undefined) {
      const holder = strings.shortName(...nameParts(table[awaited]!.held[0]!.tid, world));
      return [{ ...span, lock: 'waiting', label: strings.waitsFor(awaited, holder), text: '' }];
    }
    const wait = locks.findLast(({ state, from, to }) => state === 'waiting' && from === span.from && to !== from);
    if (wait === undefined) return [withHolding(span)];
    const end = Math.min(wait.to ?? Infinity, span.to ?? world.now);
    const waited: Span = { ...span, to: end, lock: 'waiting', label: strings.waitedFor(wait.label), text: '' };
    return end === span.to ? [waited] : [waited, withHolding({ ...span, from: end })];
  });
}
