/** The line between each pair of sites, and the place of its round trip. */
import type { Box, Point, Size } from '#base/geometry.ts';
import { pairsOfSites } from '#model/sites.ts';
import { boxAt, isFree } from '#ui/run/stage/geometry/free-space.ts';
import { along } from '#ui/run/stage/geometry/lane.ts';
import { offsetFrom, rightOf, shifted } from '#ui/run/stage/geometry/route.ts';

export interface SiteLine {
  readonly ends: readonly [string, string];
  readonly from: Point;
  readonly to: Point;
  /** Null if there is no room for the round trip. */
  readonly label: Box | null;
  /** It joins two sites that are not neighbours, and so crosses the middle of the stage. */
  readonly isDiagonal: boolean;
}

interface Surroundings {
  readonly area: Box;
  /** What is drawn inside the boxes. A label may overlap the border of a box, but never these. */
  readonly contents: readonly Box[];
  readonly labelSize: Size;
}

/** The places for a label along its line, best first. */
const FRACTIONS = [0.5, 0.36, 0.64, 0.26, 0.74];
/** The places beside a line, as multiples of the label's height. */
const OFFSETS = [0, 0.8, -0.8, 1.6, -1.6];

export const centreOf = ({ left, right, top, bottom }: Box): Point => ({
  x: (left + right) / 2,
  y: (top + bottom) / 2,
});

/** The boxes must be in their order around the stage. */
export function connectSites(boxes: ReadonlyMap<string, Box>, surroundings: Surroundings): readonly SiteLine[] {
  const names = [...boxes.keys()];
  const centres = Array.from(boxes.values(), centreOf);
  const middle = centres.reduce((sum, centre) => shifted(sum, centre, 1 / centres.length), { x: 0, y: 0 });
  const lines = pairsOfSites(names).map((ends): SiteLine => {
    const apart = names.indexOf(ends[1]) - names.indexOf(ends[0]);
    const isDiagonal = apart > 1 && apart < names.length - 1;
    const line = lineBetween(boxes.get(ends[0])!, boxes.get(ends[1])!, isDiagonal ? null : middle);
    return { ends, ...line, label: null, isDiagonal };
  });
  const labels = new Map<SiteLine, Box>();
  for (const line of lines.toSorted((a, b) => Number(a.isDiagonal) - Number(b.isDiagonal))) {
    const label = placeLabel(line, [...boxes.values()], [...labels.values()], surroundings);
    if (label !== undefined) labels.set(line, label);
  }
  return lines.map((line) => ({ ...line, label: labels.get(line) ?? null }));
}

/** The line keeps away from `avoided`, because the messages take the direct way between the servers. */
function lineBetween(a: Box, b: Box, avoided: Point | null): Pick<SiteLine, 'from' | 'to'> {
  const [start, end] = [centreOf(a), centreOf(b)];
  const right = rightOf(start, end);
  const reachOf = (box: Box): number =>
    (Math.abs(right.x) * (box.right - box.left) + Math.abs(right.y) * (box.bottom - box.top)) / 2;
  const share = Math.abs(right.x * right.y) > 0.2 ? 0.4 : 0.8;
  const side = avoided === null ? 0 : offsetFrom([start, end], avoided) > 1 ? -1 : 1;
  const aside = side * share * Math.min(reachOf(a), reachOf(b));
  const [from, to] = [shifted(start, right, aside), shifted(end, right, aside)];
  return { from: exitFrom(a, from, to), to: exitFrom(b, to, from) };
}

/** The point at which a line that runs through a box leaves it. */
function exitFrom({ left, right, top, bottom }: Box, from: Point, to: Point): Point {
  const fractionAt = (low: number, high: number, start: number, end: number): number =>
    Math.abs(end - start) < 1e-6 ? Infinity : ((end > start ? high : low) - start) / (end - start);
  return along({ from, to }, Math.min(1, fractionAt(left, right, from.x, to.x), fractionAt(top, bottom, from.y, to.y)));
}

function placeLabel(
  line: SiteLine,
  boxes: readonly Box[],
  labels: readonly Box[],
  { area, contents, labelSize }: Surroundings,
): Box | undefined {
  // The two diagonals of four sites cross in their middles.
  const fractions = line.isDiagonal && boxes.length === 4 ? FRACTIONS.toReversed() : FRACTIONS;
  const right = rightOf(line.from, line.to);
  const candidatesAt = (offset: number): readonly Box[] =>
    fractions.map((fraction) => boxAt(shifted(along(line, fraction), right, offset * labelSize.height), labelSize));
  return (
    candidatesAt(0).find((label) => isFree(label, [...boxes, ...labels], area)) ??
    OFFSETS.flatMap(candidatesAt).find((label) => isFree(label, [...contents, ...labels], area))
  );
}
