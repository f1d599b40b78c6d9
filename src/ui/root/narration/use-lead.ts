/** Subscribes to what leads the reader through the run: its rounds, and a guide if it has one. */
import { useCallback, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { guideOf, isGuidePlayer, playerOf } from '#app/learn/guide/guide-status.ts';
import type { Lab } from '#app/lab.ts';
import { roundTargetOf } from '#app/play/stepping/step-round.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import { invalidStarts } from '#app/play/start/editing.ts';

/** True while a question is open. Whatever could give away its answer is then left out. */
export function isAsking(lab: Lab): boolean {
  return playerOf(lab)?.isAsking() === true;
}

/** Selects a primitive or stable value that depends on the lab, its guide and the round that is playing. */
export function useLead<T>(select: (lab: Lab) => T): T {
  const lab = useLab();
  const guide = useStore(guideOf(lab));
  const subscribe = useCallback(
    (notify: () => void) => {
      const { drawers, playRate } = lab.screen;
      const stores = [
        lab.store,
        lab.storyEnd,
        invalidStarts,
        drawers,
        playRate,
        roundTargetOf(lab),
        ...(isGuidePlayer(guide) ? [guide.store] : []),
      ];
      const ends = stores.map((store) => store.subscribe(notify));
      return () => ends.forEach((end) => end());
    },
    [lab, guide],
  );
  return useSyncExternalStore(subscribe, () => select(lab));
}
