/** How much more processor time every command and library function takes when its input is ten times as large. */
import { figure, type Result } from '#bench/figures.ts';
import { CASES } from './cases.ts';
import type { Job } from './jobs.ts';

const MAX_RATIO = 15;
/** The first round also loads and optimizes the code. A case that misses its target gets as many rounds again. */
const ROUNDS = 2;
const SUMMARY = ['run/two-phase/keys', 'check/register-failing'];

export async function* full(names: readonly string[]): AsyncGenerator<Result> {
  for (const name of names) yield await measureGrowth(name);
}

export function summary(): AsyncGenerator<Result> {
  return full(SUMMARY);
}

/** Other programs and V8's compiler only ever add time, so each size counts with its fastest round. */
async function measureGrowth(name: string): Promise<Result> {
  const { size, prepare } = CASES.get(name)!;
  const smallSize = Math.ceil(size / 10);
  const [small, usual, large] = [await prepare(smallSize), await prepare(size), await prepare(10 * size)];
  let [smallMs, usualMs, largeMs, ratio] = [Infinity, Infinity, Infinity, Infinity];
  for (let round = 0; round < (ratio > MAX_RATIO ? 2 * ROUNDS : ROUNDS); round++) {
    largeMs = Math.min(largeMs, await meanMs(large, 0));
    usualMs = Math.min(usualMs, await meanMs(usual, largeMs / 2));
    smallMs = Math.min(smallMs, await meanMs(small, usualMs));
    // The small size shows the cost that does not depend on the size, such as starting a cluster or a worker. Without
    // that cost, the ratio is 10 for linear growth and 100 for quadratic growth.
    const linearMs = ((usualMs - smallMs) * size) / (size - smallSize);
    // Where the fixed cost is most of the usual time, the rest is too noisy to divide by.
    const fixedMs = Math.max(0, Math.min(usualMs - linearMs, usualMs / 2));
    ratio = (largeMs - fixedMs) / (usualMs - fixedMs);
  }
  const times = [smallMs, usualMs, largeMs].map((ms) => ms.toFixed(0)).join(', ');
  return figure(`${name}, size ${size} (${times} ms)`, ratio, 'times', MAX_RATIO, 'at most');
}

/** Repeats a job for `totalMs`, so that a short one pays its share of garbage collection, as a long one must. */
async function meanMs(job: Job, totalMs: number): Promise<number> {
  const start = process.cpuUsage();
  for (let count = 1; ; count++) {
    await job();
    const { user, system } = process.cpuUsage(start);
    const elapsedMs = (user + system) / 1_000;
    if (elapsedMs >= totalMs) return elapsedMs / count;
  }
}
