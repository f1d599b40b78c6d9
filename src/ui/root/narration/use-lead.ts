/** What leads the reader through the run: the captions of a guide or lesson, or else the run's own rounds. */
import { useCallback, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { isLessonPlayer } from '#app/course/lesson-status.ts';
import type { GuidePlayer } from '#app/guide/guide-player.ts';
import { guideOf, isGuidePlayer } from '#app/guide/guide-status.ts';
import type { Lab } from '#app/lab.ts';
import { roundTargetOf } from '#app/rounds/step-round.ts';
import { useLab } from '#ui/shared/use-lab.ts';

export function playerOf(lab: Lab): GuidePlayer | null {
  const guide = guideOf(lab).getState();
  return isGuidePlayer(guide) ? guide : null;
}

/** The player if its caption describes the moment on screen. After a fault, or between two captions, rounds take over. */
export function captionerOf(lab: Lab): GuidePlayer | null {
  const player = playerOf(lab);
  if (player === null) return null;
  const { cursor, status } = lab.store.getState();
  const { phase, step } = player.store.getState();
  const isAtCaption = player.caption.moment.world.seq === cursor;
  const shows = {
    elsewhere: () => false,
    task: () => true,
    ended: () => isAtCaption || isLessonPlayer(player),
    standing: () => isAtCaption || !player.hasStrayed,
    going: () =>
      roundTargetOf(lab).getState() === null &&
      (status === 'playing' || isAtCaption || (step === 0 && !player.hasStrayed)),
  }[phase];
  return shows() ? player : null;
}

/** True while a question is open. Whatever could give away its answer is then left out. */
export function isAsking(lab: Lab): boolean {
  const player = playerOf(lab);
  if (player === null) return false;
  const state = player.store.getState();
  if (isLessonPlayer(player)) return player.isAsking(state);
  return state.question !== null && state.answer === null;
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
