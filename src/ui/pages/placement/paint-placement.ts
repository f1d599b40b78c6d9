/** Paints what does not move in a placement, for the screen and for saved pictures. */
import type { PlacementStats } from '#placement/lab/stats.ts';
import type { Palette } from '#ui/shared/drawing/palette.ts';
import { memberColour } from '#ui/shared/theme/placement-colours.ts';
import { paintExercise } from './paint-exercise.ts';
import { paintFigure } from './paint-figure.ts';
import { keyDots, paintCrosses, pixelOf } from './paint-keys.ts';
import type { Sheet } from './sheet.ts';

export type Paints = Pick<Sheet, 'palette' | 'colour' | 'ink'>;

/** The servers' colours in one theme. Each is computed once. */
export function paintsOf(palette: Palette): Paints {
  const colours: string[] = [];
  const inks: number[] = [];
  const colour = (place: number): string => (colours[place + 1] ??= palette(memberColour(place)));
  return { palette, colour, ink: (place) => (inks[place + 1] ??= pixelOf(colour(place))) };
}

export function downOf({ places, members }: PlacementStats): Sheet['down'] {
  return new Set(places.filter((_, index) => !members[index]!.up));
}

/** `ratio` is the number of the canvas's pixels per pixel of the geometry. */
export function paintPlacement(sheet: Sheet, ratio: number, lit: boolean): void {
  const { ctx, stats } = sheet;
  if (!stats.exercise) ctx.putImageData(keyDots(sheet, ratio, lit), 0, 0);
  ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
  paintFigure(sheet);
  if (stats.exercise) paintExercise(sheet, lit);
  else if (lit) paintCrosses(sheet);
}
