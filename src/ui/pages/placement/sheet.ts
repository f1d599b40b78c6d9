/** Everything that the painters of a placement need for one frame. */
import type { PlacementStats } from '#placement/lab/stats.ts';
import type { Palette } from '#ui/shared/drawing/palette.ts';
import type { Geometry } from './geometry.ts';

export interface Sheet {
  readonly ctx: CanvasRenderingContext2D;
  readonly geometry: Geometry;
  readonly stats: PlacementStats;
  readonly palette: Palette;
  /** Returns a server's colour, given its index in the roster. */
  readonly colour: (place: number) => string;
  /** Returns the same colour as an opaque pixel value. */
  readonly ink: (place: number) => number;
  readonly font: string;
  /** The roster index of the selected server, or -1 for none. */
  readonly selected: number;
  /** The roster indices of the servers that are down. */
  readonly down: ReadonlySet<number>;
}

/** Returns the opacity of a server's parts of the chart. They fade while it is down or another is selected. */
export function opacityOf({ selected, down }: Sheet, place: number): number {
  return down.has(place) || (selected >= 0 && selected !== place) ? 0.28 : 1;
}
