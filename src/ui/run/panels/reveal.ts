/** Chooses the scroll position at which a picture that is too tall shows the rows that matter. */
import { sum } from '#base/numbers.ts';

/** All sizes are in px, from the top of the scrolling content. */
export interface WeightedRow {
  readonly top: number;
  readonly bottom: number;
  readonly weight: number;
}

/** The row of a lost write outweighs all others, however old the loss is. */
export const LOSS_WEIGHT = 1_000;

/** A row counts as in view from this share of its height, or of the frame's if the row is taller. */
const MIN_VISIBLE_SHARE = 0.6;
/** Rows of the same weight usually show the same thing, as replicas do, so a further one adds only this share. */
const REPEAT_SHARE = 0.1;

/** Returns the position with the most weight in view, and of those the nearest to `position`. */
export function chooseScrollTop(
  rows: readonly WeightedRow[],
  frameHeight: number,
  position: number,
  lastPosition: number,
): number {
  const shareInView = ({ top, bottom }: WeightedRow, start: number): number => {
    const end = Math.min(bottom, top + frameHeight);
    const share = (Math.min(end, start + frameHeight) - Math.max(top, start)) / (end - top);
    return share >= MIN_VISIBLE_SHARE ? share : 0;
  };
  const kinds = [...Map.groupBy(rows, ({ weight }) => weight)];
  const weightAt = (start: number): number =>
    sum(
      kinds.map(([weight, alike]) => {
        const shares = alike.map((row) => shareInView(row, start));
        return weight * (Math.max(...shares) + REPEAT_SHARE * sum(shares));
      }),
    );
  const [best] = [position, ...rows.flatMap(({ top, bottom }) => [top, bottom - frameHeight])]
    .map((start) => Math.max(0, Math.min(lastPosition, start)))
    .map((start) => ({ start, weight: weightAt(start), distance: Math.abs(start - position) }))
    .toSorted((a, b) => b.weight - a.weight || a.distance - b.distance);
  return best!.start;
}
