/** Whether the result of one client operation can be trusted, so that a stale read is never shown in green. */
import type { Branch } from '#app/run/branch.ts';
import { NO_HISTORY, pendingOperation } from '#checks/history.ts';
import type { Verdict } from '#checks/properties.ts';
import type { PropertyState } from '#model/property.ts';
import type { OpId } from '#model/protocol.ts';
import { lostAt } from './verdict.ts';

/**
 * The state, as known at event `seq`, of an operation that returned in event `returnedAt`. The history checker stops at the
 * first wrong result, so later results are not checked.
 */
export function resultStateAt(branch: Branch, seq: number, op: OpId, returnedAt: number): PropertyState {
  const wrong = branch.monitors[seq]?.wrong ?? null;
  // For example, the request that made a client the second holder of a lock.
  const isInvolved = ({ seq: at, params }: Verdict) =>
    params['op'] === op ||
    (at <= returnedAt &&
      params['client'] === branch.moments[returnedAt]?.node &&
      pendingOperation(branch.histories[at - 1] ?? NO_HISTORY, op) !== undefined);
  const { violated, excused } = branch.checkStates[seq]!;
  if (violated.some(isInvolved)) return 'violated';
  if (wrong?.op === op) return wrongResultState(branch, seq);
  if (lostAt(branch, seq).includes(op)) return violated.length > 0 ? 'violated' : wrongResultState(branch, seq);
  if (excused.some(({ failure }) => isInvolved(failure))) return 'failed-not-guaranteed';
  return wrong !== null && returnedAt > wrong.seq ? 'not-checked' : 'holds';
}

/** The state of the first result that is not linearizable. */
export function wrongResultState({ promises }: Branch, seq: number): PropertyState {
  return promises[seq] === null ? 'failed-not-guaranteed' : 'violated';
}
