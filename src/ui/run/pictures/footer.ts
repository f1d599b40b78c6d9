/** Draws the caption below a picture, and the link as a QR code with a clickable label. */
import { wrap } from '#base/wrap.ts';
import type { Sheet } from '#ui/shared/drawing/sheet.ts';
import { qrCode } from './qr-code.ts';
import { element } from './svg.ts';

export const MARGIN = 16;
/** The share of a line to fill. The rest allows for wider fonts in the viewer. */
const FILLED = 0.9;

interface Options extends Pick<Sheet, 'palette' | 'font'> {
  readonly width: number;
  readonly caption: string;
  /** Sentences about the rules that are off. Unlike the caption, the user cannot remove them. */
  readonly notes: readonly string[];
  readonly link: string | null;
  /** Shown instead of the address, which is too long to read. */
  readonly linkText: string;
}

export function drawFooter({ width, caption, notes, link, linkText, palette, font }: Options): {
  readonly height: number;
  readonly image: SVGElement;
} {
  const image = element('g', {});
  if (caption.trim() === '' && notes.length === 0 && link === null) return { height: 0, image };
  const code = link === null ? null : qrCode(link);
  const room = FILLED * (width - 2 * MARGIN - (code?.size ?? 0));
  const ctx = document.createElement('canvas').getContext('2d')!;
  let y = MARGIN / 2;
  const paragraph = (text: string, size: number, colour: string): readonly SVGElement[] => {
    ctx.font = `${size}px ${font}`;
    const lines = wrap(text, (line) => ctx.measureText(line).width <= room).map((line) => {
      y += Math.round(size * 1.35);
      return element('text', { x: MARGIN, y, 'font-size': size, fill: palette(colour) }, line);
    });
    y += MARGIN / 2;
    return lines;
  };
  image.append(
    element('rect', { width, height: 1, fill: palette('var(--line)') }),
    ...notes.flatMap((note) => paragraph(note, 15, 'var(--ink)')),
    ...paragraph(caption, 20, 'var(--ink)'),
  );
  if (link !== null) image.append(element('a', { href: link }, ...paragraph(linkText, 13, 'var(--ink-soft)')));
  if (code !== null)
    image.append(element('g', { transform: `translate(${width - code.size - MARGIN / 2} ${MARGIN / 2})` }, code.image));
  return { height: Math.max(y + MARGIN / 2, (code?.size ?? 0) + MARGIN), image };
}
