/** What every picture is drawn with: the colours of its own theme, and the page's typeface. */
import type { Size } from '#base/geometry.ts';
import { paletteOf, type Palette } from '#ui/shared/drawing/palette.ts';
import { embeddedTypeface, systemTypefaces } from '#ui/shared/theme/picture-typefaces.ts';
import { plainColour } from './colours.ts';
import styles from './pictures.module.css';
import { element, pictureOf, type Picture } from './svg.ts';

export type Theme = 'light' | 'dark';

export interface Paper {
  /** A hidden element in which parts can be styled and measured. */
  readonly host: HTMLElement;
  readonly palette: Palette;
  readonly font: string;
  /** Puts the parts on a background, and embeds the typeface. */
  readonly finish: (size: Size, title: string, parts: readonly SVGElement[]) => Picture;
}

export async function withPaper<T>(theme: Theme, work: (paper: Paper) => Promise<T>): Promise<T> {
  // Awaiting also exits the caller's effect, inside which React cannot render another root.
  const typeface = await embeddedTypeface();
  const host = offscreenHost(theme);
  const computed = paletteOf(host);
  const palette: Palette = (css) => plainColour(computed(css));
  const font = getComputedStyle(host).fontFamily;
  const fonts = typeface + systemTypefaces(font);
  const finish: Paper['finish'] = (size, title, parts) => {
    const background = element('rect', { ...size, fill: palette('var(--surface)') });
    const body = element('g', { 'font-family': font }, background, ...parts);
    return pictureOf(size, element('title', {}, title), body, element('style', {}, fonts));
  };
  try {
    return await work({ host, palette, font, finish });
  } finally {
    host.remove();
  }
}

/** Creates a hidden element with the colours of a theme. The caller must remove it after use. */
export function offscreenHost(theme: Theme): HTMLElement {
  const host = document.createElement('div');
  host.className = styles.offscreen!;
  host.dataset['picture'] = theme;
  host.inert = true;
  host.setAttribute('aria-hidden', 'true');
  document.body.append(host);
  return host;
}
