import { setTimeout as sleep } from 'node:timers/promises';

const COMPILER_WAIT_MS = 300;

/** The size of the heap after a garbage collection. */
export async function heapBytes(): Promise<number> {
  if (globalThis.gc === undefined) throw new Error('run the bench with --expose-gc');
  // Until it finishes, V8's background compiler can keep the data of an earlier call alive.
  await sleep(COMPILER_WAIT_MS);
  // V8 keeps the subject of the last match alive.
  /./.test('-');
  globalThis.gc();
  return process.memoryUsage().heapUsed;
}
