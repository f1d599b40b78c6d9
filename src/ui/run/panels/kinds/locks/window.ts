/** Which time the bars show, and where a bar stands in it. Both are continuous in time. */
import type { LockBar } from '#model/lock-chart.ts';
import type { LockPanel } from '#model/panels.ts';
import type { Millis } from '#model/protocol.ts';

export interface Shown {
  readonly from: Millis;
  readonly to: Millis;
  readonly now: Millis;
}

/** It grows from the start of the run to its full length, then moves on; when nothing happens, the last thing stays in sight. */
export function shownAt({ length, ahead, quietSince }: LockPanel['window'], now: Millis): Shown {
  const to = Math.max(length / 2, Math.min(now, quietSince ?? now) + ahead);
  return { from: Math.max(0, to - length), to, now };
}

/** In percent of the width. */
export function placeOf({ from, to }: Shown, time: Millis): number {
  return (100 * (time - from)) / (to - from);
}

export interface Extent {
  readonly left: number;
  readonly width: number;
}

/** The part of a bar that has passed and the part that is still to come, in percent; null: it has none in sight. */
export function extentsOf(shown: Shown, bar: LockBar): readonly [past: Extent | null, coming: Extent | null] {
  const { now } = shown;
  const end = bar.to ?? Math.max(now, bar.until ?? now);
  const extent = (from: Millis, to: Millis): Extent | null => {
    const [left, right] = [Math.max(0, placeOf(shown, from)), Math.min(100, placeOf(shown, to))];
    return right < left ? null : { left, width: right - left };
  };
  return [extent(bar.from, Math.min(end, now)), end > now ? extent(Math.max(bar.from, now), end) : null];
}
