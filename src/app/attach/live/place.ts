/** Where a page stood in a live run, kept for its tab: the run is the lab's, and a reloaded page is back where it was. */
import type { BranchId } from '#app/run/branch.ts';
import type { Selection } from '#app/state.ts';
import type { Follower } from './follower.ts';

export interface Place {
  /** null: at the present. */
  readonly past: { readonly branchId: BranchId; readonly cursor: number; readonly time: number } | null;
  readonly selection: Selection;
}

export function placeOf({ run }: Follower): Place {
  const { branchId, cursor, time, selection } = run.store.getState();
  return { past: run.state.isFollowing ? null : { branchId, cursor, time }, selection };
}

/** To be called before the first picture. */
export function returnTo({ run }: Follower, { past, selection }: Place): void {
  run.select(selection);
  if (past === null) return;
  run.openBranch(past.branchId);
  run.seek(past.cursor, past.time);
}
