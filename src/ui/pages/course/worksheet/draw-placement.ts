/**
 * Draws a plan's schemes side by side with the placement tool's painters. They draw on a canvas, so the picture embeds a
 * PNG.
 */
import type { Language } from '#model/language.ts';
import type { Plan } from '#placement/lab/plan.ts';
import { StatsCalculator, type PlacementStats } from '#placement/lab/stats.ts';
import { placementStrings } from '#placement/strings/strings.ts';
import { offscreenHost } from '#ui/run/pictures/draw.ts';
import { element, pictureOf, type Picture } from '#ui/run/pictures/svg.ts';
import { memberColour } from '#ui/shared/theme/placement-colours.ts';
import { geometryOf, highest } from '#ui/pages/placement/geometry.ts';
import { paintBars } from '#ui/pages/placement/paint-bars.ts';
import { paintFigure } from '#ui/pages/placement/paint-figure.ts';
import { keyDots, pixelOf } from '#ui/pages/placement/paint-keys.ts';
import { placementViewStrings } from '#ui/pages/placement/strings/en.ts';
import { paletteOf, type Palette } from '#ui/shared/drawing/palette.ts';
import { worksheetStrings } from './strings/en.ts';

/** Sizes in pixels. */
const PANE = { width: 380, height: 400 } as const;
const HEADING = 28;
/** The device pixel ratio, which is high enough for printing. */
const RATIO = 2;

/** Draws the plan after its first `at` changes. */
export function drawPlacement(plan: Plan, at: number, language: Language): Picture {
  const paneStats = new StatsCalculator(() => 0).computeStats({ plan, at, follow: null }) as readonly PlacementStats[];
  const host = offscreenHost('light');
  try {
    const [palette, font] = [paletteOf(host), getComputedStyle(host).fontFamily];
    const panes = paneStats.flatMap((stats, index) => {
      const { name } = placementStrings[language].schemes[plan.panes[index]!.scheme]!;
      const moved = stats.moves && placementViewStrings[language].percent(stats.moves.share);
      const x = index * PANE.width;
      const heading = { x: x + PANE.width / 2, y: 18, 'text-anchor': 'middle', 'font-family': font, 'font-size': 14 };
      return [
        element('text', heading, moved === null ? name : worksheetStrings[language].moved(name, moved)),
        element('image', { ...PANE, x, y: HEADING, href: paint(stats, palette, font) }),
      ];
    });
    const size = { width: paneStats.length * PANE.width, height: HEADING + PANE.height };
    return pictureOf(size, element('rect', { ...size, fill: 'white' }), ...panes);
  } finally {
    host.remove();
  }
}

/** Returns a data URL. */
function paint(stats: PlacementStats, palette: Palette, font: string): string {
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [PANE.width * RATIO, PANE.height * RATIO];
  const ctx = canvas.getContext('2d')!;
  const colour = (place: number): string => palette(memberColour(place));
  const ink = (place: number): number => pixelOf(colour(place));
  const geometry = geometryOf(PANE.width, PANE.height, stats);
  const sheet = { ctx, geometry, stats, palette, colour, ink, font, selected: -1 };
  ctx.putImageData(keyDots(sheet, RATIO, stats.before !== null), 0, 0);
  ctx.scale(RATIO, RATIO);
  paintFigure(sheet);
  paintBars(sheet, stats.balance.loads, highest(stats));
  return canvas.toDataURL();
}
