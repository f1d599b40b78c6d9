/** Scrolls a viewport so that it follows a moving time. */
import type { Viewport } from '#app/screen/timeline.ts';
import type { Millis } from '#model/protocol.ts';
import { LEAD_PX } from './viewport.ts';

/** The viewport scrolls when the followed time passes this fraction of its length. */
const AHEAD = 0.86;
const BEHIND = 0.12;

export function spanOf({ extent, scale }: Viewport): Millis {
  return extent / scale;
}

/**
 * Keeps `time` in view. With `smooth`, the viewport scrolls continuously. Otherwise it jumps by pages, for reduced
 * motion.
 */
export function following(viewport: Viewport, time: Millis, smooth: boolean): Viewport {
  const span = spanOf(viewport);
  const share = (time - viewport.start) / span;
  const place = (at: number): Viewport => ({
    ...viewport,
    start: Math.max(-LEAD_PX / viewport.scale, time - at * span),
  });
  if (share > 1.5 || share < -0.5) return place(0.6);
  if (share > (smooth ? AHEAD : 0.97)) return place(smooth ? AHEAD : BEHIND);
  if (share < 0 || (share < BEHIND && viewport.start > 0 && smooth)) return place(BEHIND);
  return viewport;
}
