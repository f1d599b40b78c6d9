/** Only for components that are mounted while the page follows a live run. */
import type { Follower } from '#app/tool-pages/attach/live/follower.ts';
import type { LiveState } from '#app/run/live-state.ts';
import type { RemoteRun } from '#app/tool-pages/attach/live/remote-run.ts';
import type { Lab } from '#app/lab.ts';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';

export function followerOf(lab: Lab): Follower {
  return (lab.run as RemoteRun).remote as Follower;
}

export function useLive(): { readonly follower: Follower; readonly live: LiveState } {
  return { follower: followerOf(useLab()), live: useLabState(({ live }) => live!) };
}
