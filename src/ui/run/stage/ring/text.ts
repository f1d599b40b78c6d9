/** Texts on the ring's stage, with the space that they take. */
import type { Box, Point } from '#base/geometry.ts';
import { textWidth } from '#base/text-width.ts';

/** Longer names of keys are cut. */
export const MAX_LABEL_PX = 80;

export interface Text extends Point {
  readonly text: string;
  readonly size: number;
  readonly box: Box;
}

export function distanceTo({ left, top, right, bottom }: Box, { x, y }: Point): number {
  return Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));
}

export function textAt({ x, y }: Point, text: string, size: number): Text {
  const [across, down] = [textWidth(text, size) / 2, size * 0.55];
  return { x, y, text, size, box: { left: x - across, right: x + across, top: y - down, bottom: y + down } };
}

/** How far a text reaches from its centre in the direction of the ring's centre. */
export function reachOf(text: string, size: number, turn: number): number {
  const angle = 2 * Math.PI * turn;
  return (Math.abs(Math.sin(angle)) * textWidth(text, size)) / 2 + Math.abs(Math.cos(angle)) * size * 0.55;
}
