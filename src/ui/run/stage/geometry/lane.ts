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

/** Returns a point on a lane. `fraction` is 0 at the sender and 1 at the receiver's border. */
export function along({ from, to }: Pick<Lane, 'from' | 'to'>, fraction: number): Point {
  return { x: from.x + (to.x - from.x) * fraction, y: from.y + (to.y - from.y) * fraction };
}

/** Returns the distance from a node's centre to its border along a unit vector. */
export function border(place: Place, direction: Point): number {
  if (place.shape === 'circle') return place.halfWidth;
  return Math.min(place.halfWidth / Math.abs(direction.x || 1e-9), place.halfHeight / Math.abs(direction.y || 1e-9));
}
