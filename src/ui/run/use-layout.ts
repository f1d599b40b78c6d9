/** How the run screen is arranged in this window. Style sheets read it from `data-layout` and `data-small`. */
import { SMALL_WINDOW } from '#app/screen/drawers.ts';
import { useComparison } from '#ui/shared/hooks/use-comparison.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';

/**
 * - `wide`: the picture is beside the stage, and the text is under both.
 * - `phone`: the text and the picture share a pane under the stage.
 * - `low`: that pane is beside the stage.
 * - `page`: neither fits, so the whole page scrolls.
 */
type ScreenLayout = 'wide' | 'phone' | 'low' | 'page';

export function useSmallWindow(): boolean {
  return useMedia(SMALL_WINDOW);
}

export function useLayout(): ScreenLayout {
  const isSmall = useSmallWindow();
  const fitsUnder = useMedia('(height >= 540px)');
  const fitsBeside = useMedia('(width >= 640px) and (height >= 330px)');
  const hasTwoRuns = useComparison() !== null;
  if (!isSmall) return 'wide';
  if (hasTwoRuns) return 'page';
  return fitsUnder ? 'phone' : fitsBeside ? 'low' : 'page';
}
