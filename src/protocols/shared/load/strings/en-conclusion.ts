/** The English sentences with which a run under load concludes. */
import { formatNumber, groupedQuantity, joinList } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { RequestOutcome } from '#model/load.ts';
import type { Millis } from '#model/protocol.ts';

function served(
  { ok, refused, failed, unknown }: Record<RequestOutcome, number>,
  total: number,
  hasMore: boolean,
): string {
  if (total === 0) return 'No request has finished yet.';
  const noun = hasMore ? 'finished request' : 'request';
  if (ok === total)
    return `${total === 1 ? `The only ${noun}` : total === 2 ? `Both ${noun}s` : `All ${groupedQuantity(total, noun)}`} succeeded.`;
  const failures = [
    ...(refused > 0 ? [groupedQuantity(refused, 'was rejected', 'were rejected')] : []),
    ...(failed > 0 ? [`${formatNumber(failed)} got an error`] : []),
    ...(unknown > 0 ? [`${formatNumber(unknown)} got no response in time`] : []),
  ];
  return `Of ${groupedQuantity(total, noun)}, ${joinList([`${formatNumber(ok)} succeeded`, ...failures])}.`;
}

export const loadConclusionStrings = defineStrings('load-conclusion', {
  served,
  streak: (count: number, isServing: boolean) =>
    `${isServing ? 'All' : 'None'} of the last ${formatNumber(count)} succeeded.`,
  latency: (median: Millis, most: Millis) =>
    `The median successful request took ${median} ms, and the slowest ${most} ms.`,
  waiting: (count: number) => `${groupedQuantity(count, 'request is', 'requests are')} still waiting.`,
  open: (count: number) => `${groupedQuantity(count, 'request is', 'requests are')} still in progress.`,
});
