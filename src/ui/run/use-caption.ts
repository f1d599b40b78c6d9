import type { Round } from '#model/story/story.ts';
import { useControl } from './use-controller.ts';

/** The event of a guide's caption, if that is on screen in place of this round's sentence. */
export function useCaptionEvent(round: Round | undefined): number | undefined {
  return useControl(({ guide: player, toldEvent }) => {
    const shown = player?.captionAt(toldEvent);
    return shown && (round?.verdict === undefined || shown.say !== '') ? player!.caption.moment.world.seq : undefined;
  });
}
