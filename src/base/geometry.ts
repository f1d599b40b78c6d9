/** Points, lines and boxes in CSS pixels, shared by all pictures. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** A box given by its edges. */
export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** A box whose `x` and `y` are its centre. */
export interface CentredBox extends Point, Size {}

export type Line = readonly [from: Point, to: Point];

export function boxAround({ x, y }: Point, half: number): Box {
  return { left: x - half, right: x + half, top: y - half, bottom: y + half };
}

/** The area that two boxes share. */
export function overlap(a: Box, b: Box): number {
  return (
    Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) *
    Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top))
  );
}

export function boxBetween(left: number, right: number, top: number, bottom: number): CentredBox {
  return { x: (left + right) / 2, y: (top + bottom) / 2, width: right - left, height: bottom - top };
}

export function squareAt({ x, y }: Point, side: number): CentredBox {
  return { x, y, width: side, height: side };
}

export function grow({ x, y, width, height }: CentredBox, margin: number): CentredBox {
  return { x, y, width: width + 2 * margin, height: height + 2 * margin };
}

/** True if two boxes overlap or almost touch. */
export function collide(a: CentredBox, b: CentredBox): boolean {
  return Math.abs(a.x - b.x) < (a.width + b.width) / 2 + 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2 + 1;
}

export function pointOn([from, to]: Line, share: number): Point {
  return { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) };
}

/** The part of a line from `left` to `right`, or null if there is none. The line must run from left to right. */
export function clip(line: Line, left: number, right: number): Line | null {
  const [from, to] = line;
  if (to.x <= left || from.x >= right) return null;
  const at = (x: number): Point => pointOn(line, (x - from.x) / (to.x - from.x));
  return [from.x < left ? at(left) : from, to.x > right ? at(right) : to];
}

/** The total length of the lines inside a box. */
export function lengthInside(lines: readonly Line[], { x, y, width, height }: CentredBox): number {
  let total = 0;
  for (const { 0: from, 1: to } of lines) {
    const dx = to.x - from.x || 1e-6;
    const dy = to.y - from.y || 1e-6;
    const reachX = Math.abs(width / 2 / dx);
    const reachY = Math.abs(height / 2 / dy);
    const enters = Math.max(0, (x - from.x) / dx - reachX, (y - from.y) / dy - reachY);
    const leaves = Math.min(1, (x - from.x) / dx + reachX, (y - from.y) / dy + reachY);
    if (leaves > enters) total += (leaves - enters) * Math.sqrt(dx * dx + dy * dy);
  }
  return total;
}

/** The numbers from `first` up to `last`, `step` apart. */
export function series(first: number, last: number, step: number): readonly number[] {
  return Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, index) => first + index * step);
}
