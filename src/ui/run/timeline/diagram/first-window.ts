import type { Tracks } from '#app/play/tracks/tracks.ts';
import type { Viewport } from '#app/screen/timeline.ts';
import { countWhile } from '#base/binary-search.ts';
import type { Millis } from '#model/protocol.ts';
import { fitted } from '#ui/shared/drawing/viewport.ts';
import { spanOf } from '#ui/shared/drawing/follow-time.ts';

/** An exchange that has only just begun gets room for this many message delays. */
const FEWEST_DELAYS = 8;
/** The share of the window that the messages take. The rest is for what happens next. */
const FILLED = 0.85;

/** Fits the window to `time` and the messages around it, unless they already fill it. There must be a message. */
export function fitToMessages(viewport: Viewport, { arrows: { items } }: Tracks, time: Millis): Viewport {
  const span = spanOf(viewport);
  const countUpTo = (end: Millis): number => countWhile(items.length, (index) => items[index]!.packet.sent <= end);
  const nearest = items[Math.max(0, countUpTo(time) - 1)]!.packet;
  const first = items[countUpTo(nearest.sent - span)]?.packet ?? nearest;
  const last = items[countUpTo(nearest.sent + span) - 1]?.packet ?? nearest;
  const from = Math.min(time, first.sent);
  const length = Math.max(time - from, last.due - from, FEWEST_DELAYS * (first.due - first.sent)) / FILLED;
  const isInView = Math.abs(time - nearest.sent) < span / 2;
  return isInView && length > span ? viewport : fitted(viewport, from, from + length);
}
