/**
 * Checks consistency guarantees weaker than linearizability. This needs a search, which is loaded only once a history
 * is not linearizable, because a linearizable history is always sequentially consistent.
 */
import { guaranteeOf, type Branch } from '#app/run/branch.ts';
import { brokenAssumption, PROMISES } from '#checks/properties.ts';

/** Longer histories are not checked, because the search is repeated for every response that a client gets. */
export const MOST_OPERATIONS = 200;
/** The search budget. Using all of it takes a few milliseconds. */
const CONFIGURATIONS = 4_000;

/** True if the latest moment may have violated the guarantee and has not been checked yet. */
export function needsCheck(branch: Branch): boolean {
  const { moments, histories, monitors } = branch;
  const last = moments.length - 1;
  const monitor = monitors[last];
  if (
    monitor == null ||
    (monitor.wrong === null && monitor.lost === null) ||
    typeof monitor.notSequential === 'number' ||
    histories[last] === histories[last - 1]
  )
    return false;
  return (
    histories[last]!.operations.length <= MOST_OPERATIONS &&
    moments[last]!.effects.some(({ type }) => type === 'reply') &&
    guaranteeOf(branch) === 'sequential'
  );
}

/** Whether the history up to event `seq` is sequentially consistent (Lamport 1979). */
export async function sequentialAt(
  branch: Branch,
  seq: number,
  configurations = CONFIGURATIONS,
): Promise<boolean | 'unknown'> {
  const { checkHistory } = await import('#checks/consistency.ts');
  const result = checkHistory(branch, branch.histories[seq]!, 'sequential', configurations);
  return result === 'unknown' ? result : result === null;
}

/** Checks the latest moment and records the result. Returns true if it violates the guarantee. */
export async function checkGuarantee(branch: Branch): Promise<boolean> {
  const last = branch.moments.length - 1;
  const verdict = await sequentialAt(branch, last);
  const notSequential = verdict === 'unknown' ? verdict : verdict ? null : last;
  branch.monitors[last] = { ...branch.monitors[last]!, notSequential };
  if (verdict !== false || brokenAssumption(branch.checkStates[last]!, PROMISES.sequential, last) !== null)
    return false;
  branch.promises[last] = last;
  return true;
}
