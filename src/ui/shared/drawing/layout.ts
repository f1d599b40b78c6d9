/**
 * The layout of a diagram. `along` is the time axis and `across` runs from lane to lane. On a wide screen they point
 * right and down, and on a phone down and right. Using these coordinates lets both orientations share the same drawing
 * code.
 */
export interface Layout {
  readonly vertical: boolean;
  readonly width: number;
  readonly height: number;
  /** The start and length of the visible time range, in pixels. */
  readonly start: number;
  readonly extent: number;
  /**
   * Positions across the diagram: the end of the ruler (where bands are drawn), the start of the lanes, their spacing
   * and their end.
   */
  readonly ruler: number;
  readonly lanes: number;
  readonly pitch: number;
  readonly foot: number;
  /** The number of label rows under the lanes. */
  readonly rows: number;
}

export const ROW = 22;
/** With more lanes than a simulated cluster can have, the lanes are packed as tightly as needed to show them all. */
const MANY_LANES = 14;

/** `extraRoom` is added to the margin in which the lanes' names are written. */
export function layoutOf(width: number, height: number, lanes: number, vertical: boolean, extraRoom = 0): Layout {
  if (vertical)
    return {
      vertical,
      width,
      height,
      start: 40 + extraRoom,
      extent: Math.max(1, height - 46 - extraRoom),
      ruler: 60,
      lanes: 66,
      pitch: (width - 70) / lanes,
      foot: width,
      rows: 0,
    };
  const rows = height < 250 ? 1 : 2;
  const foot = height - rows * ROW - 4;
  return {
    vertical,
    width,
    height,
    start: 66 + extraRoom,
    extent: Math.max(1, width - 66 - 6 - extraRoom),
    ruler: 22,
    lanes: 30,
    pitch: Math.max(lanes > MANY_LANES ? 1 : 8, (foot - 30) / lanes),
    foot,
    rows,
  };
}

/** Returns the `across` coordinate of a lane's centre. */
export function laneAt(layout: Layout, lane: number): number {
  return layout.lanes + layout.pitch * (lane + 0.5);
}

/** Returns the lane under a point, or null. */
export function laneUnder(layout: Layout, across: number, lanes: number): number | null {
  const lane = Math.floor((across - layout.lanes) / layout.pitch);
  return lane >= 0 && lane < lanes ? lane : null;
}

/** Converts x and y, measured from the diagram's corner, to `along` and `across`. */
export function alongAndAcross(layout: Layout, x: number, y: number): readonly [along: number, across: number] {
  return layout.vertical ? [y, x] : [x, y];
}

export interface RowRequest {
  readonly along: number;
  readonly length: number;
}

/**
 * Assigns each label to the first row that has room for it, or -1 if none has. `taken` lists the occupied ranges of
 * each row and is updated in place.
 */
export function rowsFor(
  labels: readonly RowRequest[],
  taken: (readonly [from: number, to: number])[][],
): readonly number[] {
  return labels.map(({ along, length }) => {
    const row = taken.findIndex((spans) => spans.every(([from, to]) => along >= to || along + length <= from));
    if (row >= 0) taken[row]!.push([along, along + length]);
    return row;
  });
}

/** Groups neighbours that are closer than `gap`, so that they can be drawn as one. `things` must be sorted. */
export function mergeNeighbours<T>(
  things: readonly T[],
  place: (thing: T) => number,
  gap: number,
): readonly (readonly [T, ...T[]])[] {
  const clusters: [T, ...T[]][] = [];
  let begins = -Infinity;
  for (const thing of things) {
    const at = place(thing);
    if (at - begins < gap) clusters.at(-1)!.push(thing);
    else {
      clusters.push([thing]);
      begins = at;
    }
  }
  return clusters;
}
