/** The message diagram as one scrolling row, for the drawer. Only the columns in view are placed and drawn. */
import { countWhile } from '#base/binary-search.ts';
import { drawNames, roomForSites, widthOfNames } from './drawing/draw-names.ts';
import { drawRow } from './drawing/draw-row.ts';
import { Pen } from './drawing/pen.ts';
import type { SvgNode } from './drawing/svg.ts';
import { OVERHANG_PX } from './geometry/free-space.ts';
import { Grid, type PlacedColumn } from './geometry/grid.ts';
import { orderLanes, placeLanes } from './geometry/place-lanes.ts';
import { headSizeOfStrip, placeRow, type PlacedRow } from './geometry/place-row.ts';
import { sizeColumn } from './geometry/size-columns.ts';
import { LEAD_PX, type Style } from './geometry/style.ts';
import type { Layout } from './layout/layout.ts';

/** In the grid's coordinates, a strip runs from `start` to `end`, and from `-headSize` to the grid's breadth. */
export interface Strip {
  readonly grid: Grid;
  readonly pen: Pen;
  readonly start: number;
  readonly end: number;
  readonly headSize: number;
  /** The nodes' names, which do not scroll. They take the room from 0 to `namesSize` along the lanes. */
  readonly names: readonly SvgNode[];
  readonly namesSize: number;
}

const WIDEST_PITCH_PX = 76;
const INLINE_PITCH_PX = 44;
const NARROWEST_PITCH_PX = { strip: 15, vertical: 22 };

/** `room` is the size across the lanes. If the lanes do not fit even at their closest, the strip is larger. */
export function measureStrip(layout: Layout, form: 'strip' | 'vertical', room: number): Strip {
  const style = fitStyle(layout, form, room);
  const grid = new Grid(
    layout,
    style,
    layout.columns.map((column) => sizeColumn(column, style)),
  );
  const pen = new Pen(form === 'vertical');
  return {
    grid,
    pen,
    start: -LEAD_PX,
    end: grid.length + OVERHANG_PX,
    headSize: headSizeOfStrip(style),
    names: drawNames(pen, grid, pen.isVertical ? 13 : 24),
    namesSize: pen.isVertical ? 26 + roomForSites(grid.lanes, true) : 24 + widthOfNames(grid.lanes),
  };
}

function fitStyle(layout: Layout, form: 'strip' | 'vertical', room: number): Style {
  const order = orderLanes(layout, form);
  for (let pitch = WIDEST_PITCH_PX; ; pitch--) {
    const style = { form, pitch, hasInlineLabels: form === 'strip' && pitch >= INLINE_PITCH_PX };
    const size = headSizeOfStrip(style) + placeLanes(order, [], style).at(-1)!.bottom;
    if (size <= room || pitch === NARROWEST_PITCH_PX[form]) return style;
  }
}

/** The index of the first column that shows between two positions, and the index after the last. */
export function columnsInView({ grid: { columns } }: Strip, left: number, right: number): readonly [number, number] {
  const countBefore = (x: number): number => countWhile(columns.length, (index) => columns[index]!.x <= x);
  return [Math.max(0, countBefore(left) - 1), countBefore(right)];
}

export function drawStrip(
  { grid, pen }: Strip,
  [from, to]: readonly [number, number],
  current?: PlacedColumn,
): { readonly row: PlacedRow; readonly nodes: readonly SvgNode[] } {
  const row = placeRow(grid.row(from, to));
  return { row, nodes: drawRow(pen, row, current) };
}
