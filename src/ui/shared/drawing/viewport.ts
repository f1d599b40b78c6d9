/**
 * Pure functions that zoom, pan, fit and follow the visible range of virtual time. Pixels are measured from the start
 * of the viewport.
 */
import { FIRST_SCALE, type Viewport } from '#app/screen/timeline.ts';
import type { Millis } from '#model/protocol.ts';

export const SCALE = { least: 0.0001, first: FIRST_SCALE, most: 60 } as const;

/** The padding before time zero, in pixels. */
export const LEAD_PX = 14;

export function timeAt(viewport: Viewport, pixel: number): Millis {
  return viewport.start + pixel / viewport.scale;
}

export function pixelAt(viewport: Viewport, time: Millis): number {
  return (time - viewport.start) * viewport.scale;
}

/** Keeps the viewport between the start of the run (less a small padding) and its end. */
export function clamped(viewport: Viewport, head: Millis, start: Millis = 0): Viewport {
  const scale = Math.max(SCALE.least, Math.min(SCALE.most, viewport.scale));
  const earliest = start - LEAD_PX / scale;
  const latest = Math.max(earliest, head - 0.1 * (viewport.extent / scale));
  return { ...viewport, scale, start: Math.max(earliest, Math.min(latest, viewport.start)) };
}

/** Zooms so that the time at `pixel` stays in place. */
export function zoomed(viewport: Viewport, factor: number, pixel: number, head: Millis): Viewport {
  const scale = Math.max(SCALE.least, Math.min(SCALE.most, viewport.scale * factor));
  return clamped({ ...viewport, scale, start: timeAt(viewport, pixel) - pixel / scale }, head);
}

export function panned(viewport: Viewport, pixels: number, head: Millis): Viewport {
  return clamped({ ...viewport, start: viewport.start + pixels / viewport.scale }, head);
}

/** Fits the range from `from` to `to`, with some padding. */
export function fitted(viewport: Viewport, from: Millis, to: Millis): Viewport {
  const air = 3 * LEAD_PX;
  const scale = Math.max(
    SCALE.least,
    Math.min(SCALE.first * 4, Math.max(1, viewport.extent - air) / Math.max(1, to - from)),
  );
  return { ...viewport, scale, start: from - LEAD_PX / scale };
}
