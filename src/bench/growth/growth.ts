/** How much more processor time every command and library function takes when its input is ten times as large. */
import { figure, medianOf, type Result } from '#bench/figures.ts';
import { CASES } from './cases.ts';
import type { Job } from './jobs.ts';

const MAX_RATIO = 15;
const SUMMARY = ['run/two-phase/keys', 'check/register-failing'];

export async function* full(names: readonly string[]): AsyncGenerator<Result> {
  for (const name of names) yield await measureGrowth(name);
}

export function summary(): AsyncGenerator<Result> {
  return full(SUMMARY);
}

/**
 * A tenth of the usual size shows the cost that does not depend on the size, such as starting a cluster or a worker.
 * That cost is left out, so the ratio is 10 for linear growth and 100 for quadratic growth.
 */
async function measureGrowth(name: string): Promise<Result> {
  const { size, prepare } = CASES.get(name)!;
  const smallSize = Math.ceil(size / 10);
  const [small, usual, large] = [await prepare(smallSize), await prepare(size), await prepare(10 * size)];
  // The first run loads the code. The large one comes next, so that V8 has optimized the code for the short ones.
  await usual();
  const largeMs = await medianMs(large, 1);
  const usualMs = await medianMs(usual, 3);
  const smallMs = await medianMs(small, 3);
  const linearMs = ((usualMs - smallMs) * size) / (size - smallSize);
  // Where the fixed cost is most of the usual time, the rest is too noisy to divide by.
  const fixedMs = Math.max(0, Math.min(usualMs - linearMs, usualMs / 2));
  const times = [smallMs, usualMs, largeMs].map((ms) => ms.toFixed(0)).join(', ');
  const ratio = (largeMs - fixedMs) / (usualMs - fixedMs);
  return figure(`${name}, size ${size} (${times} ms)`, ratio, 'times', MAX_RATIO, 'at most');
}

async function medianMs(job: Job, rounds: number): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const start = process.cpuUsage();
    await job();
    const { user, system } = process.cpuUsage(start);
    times.push((user + system) / 1_000);
  }
  return medianOf(times);
}
