/**
 * Checks consistency guarantees weaker than linearizability. This needs a search, which is loaded only once a history
 * is not linearizable, because a linearizable history is always sequentially consistent.
 */
import type { Branch } from '#app/run/branch.ts';

/** The search budget. Using all of it takes a few tens of milliseconds. */
const CONFIGURATIONS = 20_000;

/** Whether the history up to event `seq` is sequentially consistent (Lamport 1979). */
export async function sequentialAt(branch: Branch, seq: number): Promise<boolean | 'unknown'> {
  if (typeof branch.monitors[seq]?.notSequential === 'number') return false;
  const { checkHistory } = await import('#checks/consistency.ts');
  const result = checkHistory(branch, branch.histories[seq]!, 'sequential', CONFIGURATIONS);
  return result === 'unknown' ? result : result === null;
}

/** Checks the latest moment and records the result. Returns true if it violates the guarantee. */
export async function checkGuarantee(branch: Branch): Promise<boolean> {
  const { checkLatestResponse } = await import('#checks/sequential.ts');
  return checkLatestResponse(branch);
}
