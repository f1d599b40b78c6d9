/** Selects the first operation that no order explains, and goes to the event at which it returned. */
import type { Lab } from '#app/lab.ts';
import type { LabState } from '#app/state.ts';
import { verdictAt } from '#app/narration/verdicts/verdict.ts';

/** Returns true if the run has a wrong operation so far. */
export function hasWrong({ branch }: LabState): boolean {
  return branch.monitors.at(-1)?.wrong != null;
}

export function goToFirstWrong(lab: Lab): void {
  const { branch } = lab.store.getState();
  const { wrong } = verdictAt(branch, branch.moments.length - 1);
  if (wrong === null) return;
  lab.select({ type: 'operation', op: wrong.op });
  lab.seek(wrong.seq);
}
