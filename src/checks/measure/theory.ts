/** What queueing theory predicts. It is drawn behind the measured points, and no measured number depends on it. */
import { exp } from '#base/portable-math.ts';
import type { QueueModel } from '#model/load/load.ts';

export interface TheoryPoint {
  /** Requests per second. */
  readonly rate: number;
  /** In milliseconds. The p99 has a formula only for exponential service times. */
  readonly mean: number;
  readonly p99: number | null;
}

export interface TheoryCurve {
  /** Kendall's notation for each queue, such as M/M/1. */
  readonly name: string;
  readonly capacity: number;
  readonly points: readonly TheoryPoint[];
}

const CURVE_POINTS = 100;

/** The requests per second that keep all workers busy. */
export function capacityOf({ queues, workers, serviceMs }: QueueModel): number {
  return (queues * workers * 1_000) / serviceMs;
}

/** Erlang's C formula: the probability that a request has to wait. `offered` is the mean number of busy workers. */
export function erlangC(workers: number, offered: number): number {
  let blocked = 1;
  for (let count = 1; count <= workers; count++) blocked = (offered * blocked) / (count + offered * blocked);
  return blocked / (1 - (offered / workers) * (1 - blocked));
}

/**
 * Returns null at or above the capacity. The mean is exact for M/M/c, and for one worker, where it is the
 * Pollaczek–Khinchine formula. Otherwise it is the Allen–Cunneen approximation.
 */
export function predict(model: QueueModel, rate: number): TheoryPoint | null {
  const { workers, serviceMs, variation, networkMs } = model;
  const offered = (workers * rate) / capacityOf(model);
  if (offered >= workers) return null;
  const waits = erlangC(workers, offered);
  const mean = networkMs + serviceMs * (1 + ((waits / (workers - offered)) * (1 + variation)) / 2);
  return { rate, mean, p99: variation === 1 ? networkMs + serviceMs * tailTime(workers, offered, waits, 0.01) : null };
}

/** The time in an M/M/c system, in service times, that the given share of the requests exceeds. */
function tailTime(workers: number, offered: number, waits: number, share: number): number {
  const idle = workers - offered;
  const exceeding = (time: number) =>
    Math.abs(idle - 1) < 1e-6
      ? exp(-time) * (1 + waits * time)
      : exp(-time) + (waits * (exp(-time) - exp(-time * idle))) / (idle - 1);
  let [low, high] = [0, 1];
  while (exceeding(high) > share) high *= 2;
  for (let step = 0; step < 40; step++) {
    const middle = (low + high) / 2;
    if (exceeding(middle) > share) low = middle;
    else high = middle;
  }
  return high;
}

/** The curve from no load to 99% of the capacity. */
export function theoryCurve(model: QueueModel): TheoryCurve {
  const { workers, variation } = model;
  const capacity = capacityOf(model);
  return {
    name: `M/${variation === 1 ? 'M' : variation === 0 ? 'D' : 'G'}/${workers}`,
    capacity,
    points: Array.from({ length: CURVE_POINTS }, (_, index) => predict(model, (capacity * index) / CURVE_POINTS)!),
  };
}
