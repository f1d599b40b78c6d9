/** Tells the requests that a fault is holding up at the end of a measured run from those that are simply in progress. */
import type { Report } from './load.ts';

/** This many open requests can be chance, however light the load is. */
const NOISE_REQUESTS = 5;

/** Whether far more requests are open than Little's law allows for this rate and latency. */
export function areHeldUp(open: number, perMs: number, latencyMs: number): boolean {
  return open > NOISE_REQUESTS + 3 * perMs * latencyMs;
}

/** Returns all open requests if they are held up, given the p99 latency, and otherwise 0. */
export function stuckRequests(run: Pick<Report, 'open' | 'begun' | 'duration' | 'latency' | 'load'>): number {
  const { open, begun, duration, latency, load } = run;
  const perMs = Math.max(load.loop === 'closed' ? 0 : load.rate / 1_000, begun / duration);
  return areHeldUp(open, perMs, latency?.p99 ?? 0) ? open : 0;
}
