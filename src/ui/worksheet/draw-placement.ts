/** The schemes of a plan side by side, by the placement lab's painters. They paint pixels, and so the picture holds a PNG. */
import type { Language } from '#model/language.ts';
import type { Plan } from '#placement/lab/plan.ts';
import { Surveyor, type Survey } from '#placement/lab/stats.ts';
import { placementWords } from '#placement/strings/strings.ts';
import { offscreenHost } from '#ui/pictures/draw.ts';
import { element, pictureOf, type Picture } from '#ui/pictures/svg.ts';
import { memberColour } from '#ui/placement/colours.ts';
import { geometryOf, highest } from '#ui/placement/geometry.ts';
import { paintBars } from '#ui/placement/paint-bars.ts';
import { paintFigure } from '#ui/placement/paint-figure.ts';
import { keyDots, pixelOf } from '#ui/placement/paint-keys.ts';
import { placementViewWords } from '#ui/placement/strings/strings.ts';
import { paletteOf, type Palette } from '#ui/timeline/palette.ts';
import { worksheetWords } from './strings/strings.ts';

/** px. */
const PANE = { width: 380, height: 400 } as const;
const HEADING = 28;
/** Pixels for each px: it is printed. */
const RATIO = 2;

/** `at`: after so many of its changes. */
export function drawPlacement(plan: Plan, at: number, language: Language): Picture {
  const surveys = new Surveyor(() => 0).survey({ plan, at, follow: null }) as readonly Survey[];
  const host = offscreenHost('light');
  try {
    const [palette, font] = [paletteOf(host), getComputedStyle(host).fontFamily];
    const panes = surveys.flatMap((survey, index) => {
      const { name } = placementWords[language].schemes[plan.panes[index]!.scheme]!;
      const moved = survey.moves && placementViewWords[language].percent(survey.moves.share);
      const x = index * PANE.width;
      const heading = { x: x + PANE.width / 2, y: 18, 'text-anchor': 'middle', 'font-family': font, 'font-size': 14 };
      return [
        element('text', heading, moved === null ? name : worksheetWords[language].moved(name, moved)),
        element('image', { ...PANE, x, y: HEADING, href: paint(survey, palette, font) }),
      ];
    });
    const size = { width: surveys.length * PANE.width, height: HEADING + PANE.height };
    return pictureOf(size, element('rect', { ...size, fill: 'white' }), ...panes);
  } finally {
    host.remove();
  }
}

/** Returns a data URL. */
function paint(survey: Survey, palette: Palette, font: string): string {
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [PANE.width * RATIO, PANE.height * RATIO];
  const ctx = canvas.getContext('2d')!;
  const colour = (place: number): string => palette(memberColour(place));
  const ink = (place: number): number => pixelOf(colour(place));
  const geometry = geometryOf(PANE.width, PANE.height, survey);
  const sheet = { ctx, geometry, survey, palette, colour, ink, font, selected: -1 };
  ctx.putImageData(keyDots(sheet, RATIO, survey.before !== null), 0, 0);
  ctx.scale(RATIO, RATIO);
  paintFigure(sheet);
  paintBars(sheet, survey.balance.loads, highest(survey));
  return canvas.toDataURL();
}
