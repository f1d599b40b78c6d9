/** Where the popover goes: close to its anchor, clear of the nodes, and off the labels if there is room. */
import { overlap, type Box, type Size } from '#base/geometry.ts';

export interface Surroundings {
  readonly size: Size;
  readonly anchor: Box;
  readonly obstacles: readonly Box[];
  /** Areas that it should leave free if it can: messages, values, counters, the bars and the explanation. */
  readonly avoided: readonly Box[];
  readonly stage: Box;
  /** The popover never leaves this box. */
  readonly bounds: Box;
}

/** The margin around the popover, and the distance between the positions that are tried. */
const GAP_PX = 6;
/** How far from the anchor the popover may be. */
const REACH_PX = 540;
/** The cost of one px of distance, and of one px² over an obstacle, over an avoided area and outside the stage. */
const COST = { distance: 200, covering: 20, avoided: 0.6, outside: 0.15 } as const;
/** Added for covering an obstacle at all, so that any free place within reach is preferred. */
const COVERING_ANY = 1_000_000;

export function placePopover({ size, anchor, obstacles, avoided, stage, bounds }: Surroundings): {
  left: number;
  top: number;
} {
  const [width, height] = [size.width + 2 * GAP_PX, size.height + 2 * GAP_PX];
  const lefts = positions(anchor.left - width, anchor.right, bounds.left, bounds.right - width);
  const tops = positions(anchor.top - height, anchor.bottom, bounds.top, bounds.bottom - height);
  let best = { cost: Infinity, left: bounds.left, top: bounds.top };
  for (const left of lefts)
    for (const top of tops) {
      const box = { left, top, right: left + width, bottom: top + height };
      const over = (others: readonly Box[]): number => others.reduce((sum, other) => sum + overlap(box, other), 0);
      // Its margin may overlap other nodes, so that it fits into tight gaps.
      const own = { left: left + GAP_PX, top: top + GAP_PX, right: box.right - GAP_PX, bottom: box.bottom - GAP_PX };
      const covered = obstacles.reduce((sum, other) => sum + overlap(own, other), overlap(box, anchor));
      const cost =
        COST.distance * distance(box, anchor) +
        (covered > 0 ? COVERING_ANY + COST.covering * covered : 0) +
        COST.avoided * (over(avoided) + over(obstacles)) +
        COST.outside * (width * height - overlap(box, stage));
      if (cost < best.cost) best = { cost, left, top };
    }
  return { left: best.left + GAP_PX, top: best.top + GAP_PX };
}

/** The whole positions within reach of the range from `from` to `to`, limited to the range from `min` to `max`. */
function positions(from: number, to: number, min: number, max: number): ReadonlySet<number> {
  const count = Math.ceil((to - from + 2 * REACH_PX) / GAP_PX);
  const all = Array.from({ length: count }, (_, index) => from - REACH_PX + index * GAP_PX);
  return new Set(all.map((position) => Math.round(Math.max(min, Math.min(max, position)))));
}

/** The distance from a box to the centre of the anchor, with a slight preference for lining up their centres. */
function distance(box: Box, anchor: Box): number {
  const [x, y] = [(anchor.left + anchor.right) / 2, (anchor.top + anchor.bottom) / 2];
  const gap = Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom));
  return gap + 0.1 * Math.hypot((box.left + box.right) / 2 - x, (box.top + box.bottom) / 2 - y);
}

/** The distance between the nearest points of two boxes. */
export function gapBetween(a: Box, b: Box): number {
  return Math.hypot(Math.max(a.left - b.right, 0, b.left - a.right), Math.max(a.top - b.bottom, 0, b.top - a.bottom));
}
