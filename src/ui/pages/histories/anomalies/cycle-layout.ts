/** Lays out a cycle of transactions, with an arrow from each to the next and from the last to the first. */
import type { Point } from '#base/geometry.ts';

export interface Arrow {
  /** The SVG path data. */
  readonly path: string;
  /** The position of the label beside the arrow. */
  readonly label: Point;
  readonly anchor: 'start' | 'middle' | 'end';
}

export const PICTURE = { width: 300, height: 140, radius: 14 } as const;
const [ACROSS, DOWN] = [96, 36];

/** Places the transactions clockwise on an ellipse, starting on the left. */
export function spotsOf(count: number): readonly Point[] {
  return Array.from({ length: count }, (_, at) => {
    const angle = Math.PI * (1 + (2 * at) / count);
    return { x: PICTURE.width / 2 + ACROSS * Math.cos(angle), y: PICTURE.height / 2 + DOWN * Math.sin(angle) };
  });
}

/** Arrows curve outwards, so that two arrows between the same pair do not overlap. */
export function arrowsOf(spots: readonly Point[]): readonly Arrow[] {
  return spots.map((from, at) => {
    const to = spots[(at + 1) % spots.length]!;
    const [dx, dy] = [to.x - from.x, to.y - from.y];
    const length = Math.hypot(dx, dy);
    const out = { x: dy / length, y: -dx / length };
    const bend = 100 / spots.length;
    const middle = { x: (from.x + to.x) / 2 + out.x * bend, y: (from.y + to.y) / 2 + out.y * bend };
    const [start, end] = [towards(from, middle, PICTURE.radius), towards(to, middle, PICTURE.radius + 3)];
    return {
      path: `M${start.x} ${start.y}Q${middle.x} ${middle.y} ${end.x} ${end.y}`,
      label: { x: (from.x + to.x) / 2 + out.x * (bend / 2 + 8), y: (from.y + to.y) / 2 + out.y * (bend / 2 + 18) },
      anchor: out.x > 0.4 ? 'start' : out.x < -0.4 ? 'end' : 'middle',
    };
  });
}

function towards(from: Point, to: Point, distance: number): Point {
  const share = distance / Math.hypot(to.x - from.x, to.y - from.y);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}
