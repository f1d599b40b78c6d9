/** One frame's worth of all that the painters of a placement look at. */
import type { PlacementStats } from '#placement/lab/stats.ts';
import type { Palette } from '#ui/shared/drawing/palette.ts';
import type { Geometry } from './geometry.ts';

export interface Sheet {
  readonly ctx: CanvasRenderingContext2D;
  readonly geometry: Geometry;
  readonly stats: PlacementStats;
  readonly palette: Palette;
  /** A member's colour, by its place in the roster. */
  readonly colour: (place: number) => string;
  /** The same as a pixel of an image, opaque. */
  readonly ink: (place: number) => number;
  readonly font: string;
  /** The member that is looked at, as a place in the roster; -1: none. */
  readonly selected: number;
}

/** How opaque what a member has is: while another one is looked at, it steps back. */
export function opacityOf({ selected }: Sheet, place: number): number {
  return selected >= 0 && selected !== place ? 0.28 : 1;
}
