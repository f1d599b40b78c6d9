/** Finds places for labels at which they cover nothing else: beside a node. */
import type { Box, Point, Size } from '#base/geometry.ts';
import { along, type Place } from './lane.ts';

export type Side = 'below' | 'right' | 'left' | 'above';

/** The space that is reserved for a node's labels. */
export interface Slot extends Box {
  readonly side: Side;
}

export function boxAt({ x, y }: Point, { width, height }: Size): Box {
  return { left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 };
}

export function isFree(box: Box, taken: readonly Box[], within: Box): boolean {
  const { left, top, right, bottom } = box;
  if (left < within.left - 0.5 || right > within.right + 0.5) return false;
  if (top < within.top - 0.5 || bottom > within.bottom + 0.5) return false;
  return !taken.some((other) => left < other.right && other.left < right && top < other.bottom && other.top < bottom);
}

/** `crown` is the height of what may be drawn above the node. */
export function bodyOf({ x, y, halfWidth, halfHeight }: Place, crown = 0): Box {
  return { left: x - halfWidth, right: x + halfWidth, top: y - halfHeight - crown, bottom: y + halfHeight };
}

/** A server's tag lies across the bottom of its circle. */
export function tagBoxOf({ x, y, halfHeight }: Place, width: number): Box {
  return boxAt({ x, y: y + halfHeight }, { width, height: 2 * tagReachOf(halfHeight) });
}

/** Half the height of the tag on a server with this radius. */
export const tagReachOf = (radius: number): number => (radius >= 42 ? 11 : 8.5);

/** The sizes of boxes that together cover a circle with a diameter of 1. */
const CIRCLE_STEPS = [
  [1, 0.39],
  [0.93, 0.71],
  [0.71, 0.93],
  [0.39, 1],
] as const;

/** Covers a node with its crown and tag more closely than `bodyOf`, which includes the corners around a circle. */
export function outlineOf(place: Place, crown = 0, tagWidth = 0): readonly Box[] {
  if (place.shape === 'box') return [bodyOf(place)];
  const size = 2 * place.halfWidth;
  const steps = CIRCLE_STEPS.map(([across, down]) => boxAt(place, { width: size * across, height: size * down }));
  const half = Math.min(14, place.halfWidth / 2);
  const above = {
    left: place.x - half,
    right: place.x + half,
    top: place.y - place.halfHeight - crown,
    bottom: place.y,
  };
  return [...steps, above, ...(tagWidth > 0 ? [tagBoxOf(place, tagWidth)] : [])];
}

/** The cost of a slot that lies between two servers. */
const IN_THE_WAY = 20;
/** The cost of a slot above a node, where it is easily taken for a higher neighbour's. */
const ABOVE = 3;

/**
 * Returns the free side of a node that is least in the way, or undefined if no side is free. `body` includes the node's
 * crown and tag, and `lines` are the pairs of nodes between which messages travel.
 */
export function slotBeside(
  [place, body]: readonly [Place, Box],
  size: Size,
  taken: readonly Box[],
  within: Box,
  lines: readonly (readonly [Place, Place])[],
): (Slot & { readonly cost: number }) | undefined {
  const [across, down] = [size.width / 2 + 5, size.height / 2 + 3];
  const x = Math.max(within.left + size.width / 2, Math.min(within.right - size.width / 2, place.x));
  const y = Math.max(within.top + size.height / 2, Math.min(within.bottom - size.height / 2, place.y));
  const lifted = Math.max(within.top + size.height / 2, y - place.halfHeight / 2);
  const sides: readonly (readonly [Side, Point])[] = [
    ['below', { x, y: body.bottom + down }],
    // The top node of a ring is hemmed in by its neighbours, but has room slightly higher up.
    ...[y, lifted].flatMap((height) => [
      ['right', { x: body.right + across, y: height }] as const,
      ['left', { x: body.left - across, y: height }] as const,
    ]),
    ['above', { x, y: body.top - down }],
  ];
  return sides
    .map(([side, centre]) => ({ ...boxAt(centre, size), side }))
    .filter((slot) => isFree(slot, taken, within))
    .map((slot) => ({
      ...slot,
      cost: lines.reduce(
        (sum, line) => sum + (crosses(line, slot) ? (line[0].shape === 'box' ? 0.5 : IN_THE_WAY) : 0),
        slot.side === 'above' ? ABOVE : 0,
      ),
    }))
    .toSorted((a, b) => a.cost - b.cost)[0];
}

const SAMPLES = [0.15, 0.25, 0.35, 0.45, 0.55, 0.65, 0.75, 0.85];

export function crosses([from, to]: readonly [Point, Point], box: Box): boolean {
  return SAMPLES.some((fraction) => contains(box, along({ from, to }, fraction)));
}

export function contains({ left, right, top, bottom }: Box, { x, y }: Point): boolean {
  return x > left && x < right && y > top && y < bottom;
}

/** The part of a slot that content of this size takes. It stays close to the node. */
export function usedPart(slot: Slot, width: number, height: number): Box {
  const { side } = slot;
  const left =
    side === 'right' ? slot.left : side === 'left' ? slot.right - width : (slot.left + slot.right - width) / 2;
  const top =
    side === 'below' ? slot.top : side === 'above' ? slot.bottom - height : (slot.top + slot.bottom - height) / 2;
  return { left, top, right: left + width, bottom: top + height };
}
