/**
 * The path of a message is a straight lane to the right of the line between two nodes, so that messages in opposite
 * directions never meet. All lengths are in CSS pixels, and y points down.
 */
import type { Point } from '#base/geometry.ts';

/** A node's centre, with half of its width and height. */
export interface Place extends Point {
  readonly id: string;
  readonly shape: 'circle' | 'box';
  readonly halfWidth: number;
  readonly halfHeight: number;
}

export interface Lane {
  readonly from: Point;
  readonly to: Point;
  /** The unit vector in the direction of travel. */
  readonly ahead: Point;
}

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

/** Returns a point on a lane. `fraction` is 0 at the sender and 1 at the receiver's border. */
export function along({ from, to }: Pick<Lane, 'from' | 'to'>, fraction: number): Point {
  return { x: from.x + (to.x - from.x) * fraction, y: from.y + (to.y - from.y) * fraction };
}

/** Returns a lane's angle in degrees, clockwise from the x axis, as in SVG's `rotate`. */
export function bearing({ ahead }: Lane): number {
  return (Math.atan2(ahead.y, ahead.x) * 180) / Math.PI;
}

/** Returns the distance from a node's centre to its border along a unit vector. */
export function border(place: Place, direction: Point): number {
  if (place.shape === 'circle') return place.halfWidth;
  return Math.min(place.halfWidth / Math.abs(direction.x || 1e-9), place.halfHeight / Math.abs(direction.y || 1e-9));
}
