/** Lays out the lane between two nodes. */
import { border, type Place, type Lane } from './lane.ts';

/** The offset of a lane from the line between two centres. */
const ASIDE = 8;
/** The gap between a node's border and the end of a lane. */
const GAP = 5;

export function laneBetween(a: Place, b: Place): Lane {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const ahead = { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
  const right = { x: -ahead.y, y: ahead.x };
  const start = Math.min(border(a, ahead) + GAP, length / 2);
  const end = Math.min(border(b, ahead) + GAP, length / 2);
  return {
    from: { x: a.x + ahead.x * start + right.x * ASIDE, y: a.y + ahead.y * start + right.y * ASIDE },
    to: { x: b.x - ahead.x * end + right.x * ASIDE, y: b.y - ahead.y * end + right.y * ASIDE },
    ahead,
  };
}

/** Returns a lane's angle in degrees, clockwise from the x axis, as in SVG's `rotate`. */
export function bearing({ ahead }: Lane): number {
  return (Math.atan2(ahead.y, ahead.x) * 180) / Math.PI;
}
