/** Finds a drop in throughput that began with a fault, in the whole seconds that the chart shows. */
import type { ServiceFacts } from '#model/load/load-headline.ts';
import { BUCKET_MS } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import { ONSET_MS } from './fault-periods.ts';

/** A second with more than this share of the earlier throughput is not worth mentioning. */
const NOTABLE_DROP = 0.8;
const SECOND_MS = 1_000;

/** When a fault was in force, among the others of its run. */
export interface Period {
  readonly from: Millis;
  readonly to: Millis;
  /** When the first fault, the previous one and the next one began. */
  readonly firstStart: Millis;
  readonly previousStart: Millis;
  readonly nextStart: Millis;
  /** When an earlier fault last began or ended. */
  readonly lastChange: Millis;
}

/** `before` and `worst` are successes per second, and `shortfall` is how many are missing until `to`. */
export type Drop = { readonly [figure in 'before' | 'worst' | 'shortfall' | 'to']: number };

export const sumBetween = (perBucket: readonly number[], from: Millis, to: Millis): number =>
  perBucket
    .slice(Math.max(0, Math.floor(from / BUCKET_MS)), Math.max(0, Math.ceil(to / BUCKET_MS)))
    .reduce((sum, count) => sum + count, 0);

const startOfSecond = (at: Millis): Millis => at - (at % SECOND_MS);
const isBelow = (rate: number, level: number): boolean =>
  rate < Math.min(NOTABLE_DROP * level, level - 3 * Math.sqrt(level));

/**
 * Returns null if chance, a lighter load or an earlier fault explains the drop. It looks no further than `limit`.
 * `harmedUntil` is set if failures or an outage already show that the fault did harm.
 */
export function findDrop(
  { okPerBucket, begunPerBucket, warmUp, isLoadSteady }: ServiceFacts,
  { from, to, firstStart, lastChange }: Period,
  limit: Millis,
  harmedUntil: Millis | null,
): Drop | null {
  const rateAt = (at: Millis, length = SECOND_MS) => (SECOND_MS * sumBetween(okPerBucket, at, at + length)) / length;
  if (from < SECOND_MS) return null;
  const starts = [1, 2, 3].map((seconds) => from - (from % BUCKET_MS) - seconds * SECOND_MS);
  const earlier = starts.filter((at) => at >= 0).map((at) => rateAt(at));
  const recent = earlier[0]!;
  const steadyFrom = startOfSecond(warmUp + SECOND_MS - 1);
  const steadyFor = startOfSecond(firstStart) - steadyFrom;
  const usual = isLoadSteady && steadyFor > 0 ? rateAt(steadyFrom, steadyFor) : recent;
  const wasLow = isBelow(recent, usual);
  if (wasLow && harmedUntil === null && from - lastChange < ONSET_MS) return null;
  // All users start at once, so the first second can be twice as busy as the others.
  const level =
    from < 2 * SECOND_MS ? recent / 2 : Math.min(usual, ...(wasLow || harmedUntil === null ? earlier : [recent]));
  const low: Millis[] = [];
  for (let at = startOfSecond(from); at + SECOND_MS <= limit; at += SECOND_MS) {
    if (low.length === 0 && at >= Math.min(to, from + ONSET_MS)) break;
    const offered = isLoadSteady ? Infinity : sumBetween(begunPerBucket, at, at + SECOND_MS);
    if (isBelow(rateAt(at), Math.min(level, offered))) low.push(at);
    else if (at >= Math.min(to, Math.max(low.at(-1) ?? from, harmedUntil ?? from) + ONSET_MS)) break;
  }
  if (low.length === 0) return null;
  const before = wasLow ? recent : usual;
  const rates = low.map((at) => rateAt(at));
  const shortfall = rates.reduce((sum, rate) => sum + before - rate, 0);
  return { before, worst: Math.min(...rates), shortfall, to: low.at(-1)! + SECOND_MS };
}
