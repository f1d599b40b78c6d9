/** Computes the time window of the lock chart and the position of a bar in it. Both change continuously with time. */
import type { LockBar } from '#model/panels/lock-chart.ts';
import type { LockPanel } from '#model/panels/panels.ts';
import type { Millis } from '#model/protocol.ts';

export interface Shown {
  readonly from: Millis;
  readonly to: Millis;
  readonly now: Millis;
}

/** Early in a run, a long lease would squeeze everything that has happened into a corner, so the past keeps this share. */
const LEAST_PAST = 0.625;
const FIRST_WINDOW_MS = 2_000;

/**
 * The window grows to its full length and then scrolls. When nothing happens, it stops so that the last event stays
 * visible.
 */
export function shownAt({ length, ahead, quietSince }: LockPanel['window'], now: Millis): Shown {
  const wanted = Math.max(length / 2, Math.min(now, quietSince ?? now) + ahead);
  const to = Math.min(wanted, Math.max(FIRST_WINDOW_MS, now / LEAST_PAST));
  return { from: Math.max(0, to - length), to, now };
}

/** A window that shows as much of the past as either of these. */
export function sharedWindow(a: LockPanel['window'], b: LockPanel['window']): LockPanel['window'] {
  const quietSince = a.quietSince === null || b.quietSince === null ? null : Math.max(a.quietSince, b.quietSince);
  return { length: Math.max(a.length, b.length), ahead: Math.min(a.ahead, b.ahead), quietSince };
}

/** Returns the position of a time as a percentage of the width. */
export function placeOf({ from, to }: Shown, time: Millis): number {
  return (100 * (time - from)) / (to - from);
}

export interface Extent {
  readonly left: number;
  readonly width: number;
}

/** Returns the past and future parts of a bar, in percent. A part is null if it is not visible. */
export function extentsOf(shown: Shown, bar: LockBar): readonly [past: Extent | null, coming: Extent | null] {
  const { now } = shown;
  const end = bar.to ?? Math.max(now, bar.until ?? now);
  const extent = (from: Millis, to: Millis): Extent | null => {
    const [left, right] = [Math.max(0, placeOf(shown, from)), Math.min(100, placeOf(shown, to))];
    return right < left ? null : { left, width: right - left };
  };
  return [extent(bar.from, Math.min(end, now)), end > now ? extent(Math.max(bar.from, now), end) : null];
}
