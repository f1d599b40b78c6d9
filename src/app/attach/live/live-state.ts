/** What a page knows of the live run that it follows, besides its moments. */
import type { BranchId } from '#app/run/branch.ts';
import type { LiveStatus } from './wire.ts';

export interface LiveState extends Omit<LiveStatus, 'now' | 'answered'> {
  readonly isConnected: boolean;
  /** The branch that has the programs; reruns have left the others behind. */
  readonly branchId: BranchId;
  /** The picture stays with the newest event. */
  readonly isFollowing: boolean;
  /** What was asked for at an earlier event, and waits for the user to say how. */
  readonly offer: { readonly seq: number; readonly commands: readonly string[] } | null;
}

/** Whether the lab can be asked for anything now. */
export function isSteerable(live: LiveState): boolean {
  return live.isConnected && live.end !== 'closed' && live.rerun === null;
}
