/** Draws the placement on screen as a picture for a slide: each scheme with its name, and the conclusion below. */
import type { Language } from '#model/language.ts';
import { drawFooter, MARGIN } from '#ui/run/pictures/footer.ts';
import { withPaper, type Paper, type Theme } from '#ui/run/pictures/paper.ts';
import { PNG_SCALE } from '#ui/run/pictures/raster.ts';
import { element, moved, type Picture } from '#ui/run/pictures/svg.ts';
import { geometryOf } from './geometry.ts';
import { paintFollowed } from './paint-keys.ts';
import { downOf, paintPlacement, paintsOf } from './paint-placement.ts';
import { badgeOf, type Result } from './results.ts';
import { placementViewStrings } from './strings/en.ts';

export interface PlacementPicture {
  readonly results: readonly Result[];
  /** The roster index of the selected server, or -1 for none. */
  readonly selected: number;
  readonly lit: boolean;
  readonly theme: Theme;
  readonly caption: string;
  readonly link: string | null;
  readonly language: Language;
}

const WIDTH_PX = 960;
const FIGURE_PX = 400;
/** The room below a figure for its name and the share of the keys that moved. */
const TITLE_PX = 60;

export function drawPlacement(options: PlacementPicture): Promise<Picture> {
  const { results, theme, caption, language } = options;
  const strings = placementViewStrings[language];
  return withPaper(theme, async (paper) => {
    const width = WIDTH_PX / results.length;
    const top = MARGIN + FIGURE_PX;
    const line = (text: string, y: number, size: number, colour: string): SVGElement =>
      element(
        'text',
        { x: width / 2, y, 'text-anchor': 'middle', 'font-size': size, fill: paper.palette(colour) },
        text,
      );
    const panes = results.map((result, index) => {
      const badge = badgeOf(result.stats, strings);
      const href = paint(result, width, options, paper);
      return moved(
        index * width,
        0,
        element('image', { y: MARGIN, width, height: FIGURE_PX, href }),
        line(result.title, top + 22, 18, 'var(--ink)'),
        line(badge?.join(' ') ?? '', top + 44, 15, 'var(--ink-soft)'),
      );
    });
    const footer = drawFooter({ ...options, ...paper, width: WIDTH_PX, notes: [], linkText: strings.saved.open });
    const size = { width: WIDTH_PX, height: top + TITLE_PX + footer.height };
    return paper.finish(size, caption, [...panes, moved(0, top + TITLE_PX, footer.image)]);
  });
}

/** Returns a data URL. The keys are pixels, because there may be 100,000 of them. */
function paint(
  { stats }: Result,
  width: number,
  { selected, lit }: PlacementPicture,
  { palette, font }: Paper,
): string {
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [width * PNG_SCALE, FIGURE_PX * PNG_SCALE];
  const ctx = canvas.getContext('2d')!;
  const geometry = geometryOf(width, FIGURE_PX, stats);
  const sheet = { ...paintsOf(palette), ctx, geometry, stats, font, selected, down: downOf(stats) };
  paintPlacement(sheet, PNG_SCALE, lit);
  paintFollowed(sheet);
  return canvas.toDataURL();
}
