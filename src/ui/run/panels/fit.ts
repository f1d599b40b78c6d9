/** The scale at which a picture is drawn. */
import type { Size } from '#base/geometry.ts';

/** The size for which the pictures are designed, in px. */
const DESIGNED: Size = { width: 440, height: 330 };
/** The size at which a picture that fills its area has its largest cells. */
const FULL: Size = { width: 510, height: 480 };
/** Below this scale, text is too small to read. */
const MIN_SCALE = 0.8;
/** Scales are multiples of 1/STEPS, so that one more line of text does not always change the scale. */
const STEPS = 20;
const SPREAD_STEP = 0.1;
/** A picture that is more than this many times as tall as its room is unlikely to fit with any spread. */
const FAR_TOO_TALL = 1.5;
const PADDING_PX = 16;

const roundDown = (scale: number): number => Math.floor(scale * STEPS + 1e-6) / STEPS;

export function firstScale({ width, height }: Size, maxScale: number, designed = DESIGNED): number {
  return roundDown(Math.max(1, Math.min(maxScale, width / designed.width, height / designed.height)));
}

export const fillScale = (room: Size, maxScale: number): number => firstScale(room, maxScale, FULL);

/**
 * The next scale to try. `height` is the picture's height at `scale`, and `room` is the height available. It goes only half
 * of the way, because smaller text also needs fewer lines.
 */
export function scaleToFit(scale: number, height: number, room: number): number {
  return height <= room || room === 0 ? scale : Math.max(MIN_SCALE, roundDown((scale * (1 + room / height)) / 2));
}

export interface Fit {
  readonly scale: number;
  /** See spread.ts. */
  readonly spread: number;
  /** Set while the compact layout is tried first. If even that is too tall, the spreads in between need no layout. */
  readonly isTrial?: true;
}

/** The next fit to try, or `fit` itself if it is final. A picture that is too tall gives up its spread before its scale. */
export function nextFit(fit: Fit, height: number, room: number): Fit {
  const fits = height <= room || room === 0;
  if (fit.isTrial) return { scale: fit.scale, spread: fits ? 1 - SPREAD_STEP : 0 };
  if (fits) return fit;
  if (fit.spread === 1 && height > FAR_TOO_TALL * room) return { ...fit, spread: 0, isTrial: true };
  if (fit.spread > 0) return { ...fit, spread: roundDown(fit.spread - SPREAD_STEP) };
  const scale = scaleToFit(fit.scale, height, room);
  return scale === fit.scale ? fit : { ...fit, scale };
}

/** The extra zoom for a drawing with a fixed layout that needs `width` px. It is at most `most`, and keeps all of it in view. */
export function zoomFor(spread: number, width: number, most: number): number {
  return roundDown(Math.max(1, Math.min(1 + (most - 1) * spread, (DESIGNED.width - PADDING_PX) / width)));
}
