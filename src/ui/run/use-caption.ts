import type { Round } from '#model/story/story.ts';
import { useControl } from './use-controller.ts';

/** The event of a guide's caption, if that is on screen in place of this round's sentence. */
export function useCaptionEvent(round: Round | undefined): number | undefined {
  return useControl(({ lab, guide: player }) => {
    const isOwn = player?.isAtCaption === true && (round?.verdict === undefined || player.store.getState().say !== '');
    return isOwn && (round?.to ?? 0) <= lab.store.getState().cursor ? player.caption.moment.world.seq : undefined;
  });
}
