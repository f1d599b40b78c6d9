// Decides whether builds and test files may run side by side.
import { totalmem } from 'node:os';

/** A machine with 4 GB reports a little less, and has enough. */
const SIDE_BY_SIDE_MB = 3_500;
const MIN_HEAP_MB = 1_024;

/** The memory of this machine or its container. LAB_MEMORY_MB overrides it. */
export function memoryMb() {
  const given = process.env['LAB_MEMORY_MB'];
  // Without a limit, Node reports zero, nothing or a huge number.
  if (!given) return Math.round(Math.min(totalmem(), process.constrainedMemory() || Infinity) / 2 ** 20);
  if (!/^[1-9]\d*$/.test(given))
    throw new Error(`LAB_MEMORY_MB must be a number of megabytes, such as 2048, but it is '${given}'`);
  return Number(given);
}

export function isMemoryShort() {
  return memoryMb() < SIDE_BY_SIDE_MB;
}

/** Node's flags for a child. With a smaller heap, it collects its garbage before the system runs out of memory. */
export function heapFlags() {
  return isMemoryShort() ? [`--max-old-space-size=${Math.max(MIN_HEAP_MB, Math.round(memoryMb() / 2))}`] : [];
}

/**
 * Runs the tasks side by side, or one after another if memory is short.
 * @template T
 * @param {(() => Promise<T>)[]} tasks
 * @returns {Promise<T[]>}
 */
export async function runAll(tasks) {
  if (!isMemoryShort()) return Promise.all(tasks.map((task) => task()));
  const results = [];
  for (const task of tasks) results.push(await task());
  return results;
}
