/** A page's position in a live run. It is stored per tab, so that a reload returns to the same place. */
import type { BranchId } from '#app/run/branch.ts';
import type { Selection } from '#app/state.ts';
import type { Follower } from './follower.ts';

export interface Place {
  /** Null if the page is at the latest event. */
  readonly past: { readonly branchId: BranchId; readonly cursor: number; readonly time: number } | null;
  readonly selection: Selection;
}

export function placeOf({ run }: Follower): Place {
  const { branchId, cursor, time, selection } = run.store.getState();
  return { past: run.state.isFollowing ? null : { branchId, cursor, time }, selection };
}

/** Call this before the first render. */
export function returnTo({ run }: Follower, { past, selection }: Place): void {
  run.select(selection);
  if (past === null) return;
  run.openBranch(past.branchId);
  run.seek(past.cursor, past.time);
}
