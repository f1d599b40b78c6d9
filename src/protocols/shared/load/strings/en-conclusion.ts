/** The English sentences with which a run under load concludes. */
import { formatNumber, groupedQuantity, joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { RequestOutcome } from '#model/load/load.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { requestName, type NamedRequest } from './en-story.ts';

type Counts = Record<RequestOutcome, number>;

const ENDED: { readonly [outcome in RequestOutcome]: string } = {
  ok: 'succeeded',
  refused: 'was rejected',
  failed: 'got an error',
  unknown: 'got no response in time',
};

const failuresIn = ({ refused, failed, unknown }: Counts): readonly string[] => [
  ...(refused > 0 ? [groupedQuantity(refused, 'was rejected', 'were rejected')] : []),
  ...(failed > 0 ? [`${formatNumber(failed)} ${ENDED.failed}`] : []),
  ...(unknown > 0 ? [`${formatNumber(unknown)} ${ENDED.unknown}`] : []),
];

function served(counts: Counts, total: number, hasMore: boolean): string {
  if (total === 0) return 'No request has finished yet.';
  const noun = hasMore ? 'finished request' : 'request';
  if (counts.ok === total)
    return `${total === 1 ? `The only ${noun}` : total === 2 ? `Both ${noun}s` : `All ${groupedQuantity(total, noun)}`} succeeded.`;
  return `Of ${groupedQuantity(total, noun)}, ${joinList([`${formatNumber(counts.ok)} succeeded`, ...failuresIn(counts)])}.`;
}

export const loadConclusionStrings = defineStrings('load-conclusion', {
  served,
  actions: {
    load: (client: NodeId, isNew: boolean) => `${client} ${isNew ? 'started' : 'changed'} its load`,
    speed: (node: NodeId, factor: number) =>
      `${node} ${factor === 1 ? 'returned to its usual speed' : factor > 1 ? 'slowed down' : 'sped up'}`,
    drain: (node: NodeId) => `${node} was drained`,
    enable: (node: NodeId) => `${node} was enabled`,
  },
  servedSince(action: string, counts: Counts, total: number, isOnlyNew: boolean) {
    const noun = isOnlyNew ? 'new request' : 'request';
    if (total === 0) return `No ${noun} has finished since ${action}.`;
    const successes = `${counts.ok === 0 ? `no ${noun}` : groupedQuantity(counts.ok, noun)} succeeded`;
    return `After ${action}, ${joinList([successes, ...(counts.ok === total ? ['none failed'] : failuresIn(counts))])}.`;
  },
  earlier(counts: Counts, waiting: number) {
    const outcomes = [
      ...(counts.ok > 0 ? [`${formatNumber(counts.ok)} ${ENDED.ok}`] : []),
      ...failuresIn(counts),
      ...(waiting > 0 ? [`${groupedQuantity(waiting, 'is', 'are')} still waiting`] : []),
    ];
    return `Of the requests that were already in progress, ${joinList(outcomes)}.`;
  },
  untested: (action: string) => `No request has tested the system since ${action}.`,
  /** `action` is null if the previous sentence has named it. */
  shares(action: string | null, shares: readonly (readonly [NodeId, number])[]) {
    const parts = shares.map(([node, count], index) => {
      if (index > 0) return `${count === 0 ? 'none' : formatNumber(count)} to ${node}`;
      return `${count === 0 ? 'no request was' : groupedQuantity(count, 'request was', 'requests were')} routed to ${node}`;
    });
    return `${action === null ? 'In that time' : `After ${action}`}, ${joinList(parts)}.`;
  },
  retried: (count: number) => `The balancer had to retry ${groupedQuantity(count, 'request')}.`,
  backlog: (node: NodeId, count: number) => `${node} has a backlog of ${groupedQuantity(count, 'request')}.`,
  slower: (node: NodeId, own: Millis, others: Millis) =>
    `The median response took ${formatNumber(own)} ms from ${node}, and ${formatNumber(others)} ms from the others.`,
  ended: (request: NamedRequest, outcome: RequestOutcome, latency: Millis, server: NodeId | null) =>
    outcome === 'ok' && server !== null
      ? `${server} served ${requestName(request)} in ${formatNumber(latency)} ms.`
      : `${requestName(request)} ${ENDED[outcome]}.`,
  stopped: (client: NodeId) => `${client} has stopped its load.`,
  streak: (count: number, isServing: boolean) =>
    `${isServing ? 'All' : 'None'} of the last ${formatNumber(count)} succeeded.`,
  latency: (median: Millis, most: Millis) =>
    `The median successful request took ${median} ms, and the slowest ${most} ms.`,
  waiting: (count: number) => `${groupedQuantity(count, 'request is', 'requests are')} still waiting.`,
  open: (count: number) => `${groupedQuantity(count, 'request is', 'requests are')} still in progress.`,
});
