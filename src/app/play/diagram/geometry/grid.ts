/**
 * The positions of a layout's events and lanes. A figure's rows are consecutive parts of one grid. `x` runs along the
 * lanes and `y` across them, even if the lanes are vertical.
 */
import { isBar, type LaneState } from '#app/play/diagram/layout/lanes.ts';
import type { Layout } from '#app/play/diagram/layout/layout.ts';
import type { Mark } from '#app/play/diagram/layout/marks.ts';
import type { Place } from '#app/play/diagram/layout/columns.ts';
import type { Line, Point } from '#base/geometry.ts';
import { countWhile } from '#base/binary-search.ts';
import type { NodeId } from '#model/protocol.ts';
import { isTornBefore, orderLanes, placeLanes, type PlacedLane } from './place-lanes.ts';
import type { SizedColumn } from './size-columns.ts';
import { barOf, LEAD_PX, type Style } from './style.ts';

export interface PlacedColumn extends SizedColumn {
  readonly x: number;
}

/** The part of a grid that is drawn in one piece. */
export interface Row {
  readonly grid: Grid;
  readonly left: number;
  readonly right: number;
  readonly columns: readonly PlacedColumn[];
}

/** The part of a lane that has one look. */
export interface Span extends LaneState {
  readonly left: number;
  readonly right: number;
}

export class Grid {
  readonly layout: Layout;
  readonly style: Style;
  readonly columns: readonly PlacedColumn[];
  readonly lanes: readonly PlacedLane[];
  /** The lines between the sides of each partition. */
  readonly tears: readonly Line[];
  /** Its size along the lanes, and across them. */
  readonly length: number;
  readonly breadth: number;

  constructor(layout: Layout, style: Style, columns: readonly SizedColumn[]) {
    this.layout = layout;
    this.style = style;
    let length = 0;
    this.columns = columns.map((column) => {
      const x = length;
      length += column.length + column.gap;
      return { ...column, x };
    });
    this.length = length;
    this.lanes = placeLanes(orderLanes(layout, style.form), layout.cuts, style);
    this.breadth = this.lanes.at(-1)?.bottom ?? 0;
    this.tears = layout.cuts.flatMap((cut) =>
      this.lanes
        .filter((_, index) => isTornBefore(this.lanes, index, cut))
        .map(({ top: y }): Line => [
          { x: this.xOf(cut.from), y },
          { x: this.xOf(cut.to), y },
        ]),
    );
  }

  /** It never decreases. An event that is not drawn has the position of the next one that is. */
  xOf(seq: number): number {
    if (seq < (this.layout.places[0]?.seq ?? 0)) return -LEAD_PX;
    const place = this.placeOf(seq);
    if (place === undefined) return this.length;
    const { x, stepLength } = this.columns[place.column]!;
    return x + place.step * stepLength;
  }

  /** The event must be drawn. */
  columnOf(seq: number): PlacedColumn {
    return this.columns[this.placeOf(seq)!.column]!;
  }

  laneOf(node: NodeId): PlacedLane {
    return this.lanes.find(({ id }) => id === node)!;
  }

  pointOf({ seq, node }: Mark): Point {
    return { x: this.xOf(seq), y: this.laneOf(node).y };
  }

  /** The distance from the middle of a lane to its edge, where arrows begin and end. */
  halfWidthAt({ states }: PlacedLane, seq: number): number {
    const around = [seq - 1, seq].flatMap((at) => states.findLast((state) => state.seq <= at) ?? []);
    return around.some(isBar) ? barOf(this.style) / 2 : 1;
  }

  /** A lane's spans, cut to the part from `left` to `right`. */
  spansOf({ states }: PlacedLane, left: number, right: number): readonly Span[] {
    return states
      .map((state, index) => ({
        ...state,
        left: Math.max(left, this.xOf(state.seq)),
        right: Math.min(right, this.xOf(states[index + 1]?.seq ?? Infinity)),
      }))
      .filter((span) => span.left < span.right);
  }

  /** The columns from index `from` to before `to`. */
  row(from: number, to: number): Row {
    const startOf = (index: number): number => this.columns[index]?.x ?? this.length;
    return { grid: this, left: startOf(from), right: startOf(to), columns: this.columns.slice(from, to) };
  }

  private placeOf(seq: number): Place | undefined {
    const { places } = this.layout;
    return places[countWhile(places.length, (index) => places[index]!.seq < seq)];
  }
}
