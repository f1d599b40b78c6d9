/** The canvas of a diagram with lanes and a time axis, and the operations that all such diagrams need. */
import type { Viewport } from '#app/screen/timeline.ts';
import type { Millis } from '#model/protocol.ts';
import type { Layout } from './layout.ts';
import type { Palette } from './palette.ts';
import { pixelAt, timeAt } from './viewport.ts';

/** A canvas together with its layout, its visible time range and its colours. */
export interface Sheet {
  readonly ctx: CanvasRenderingContext2D;
  readonly ratio: number;
  readonly layout: Layout;
  readonly viewport: Viewport;
  readonly palette: Palette;
  readonly font: string;
}

/** The position of a time along the time axis, in pixels. */
export function alongOf(sheet: Sheet, time: Millis): number {
  return sheet.layout.start + pixelAt(sheet.viewport, time);
}

/** The first and last visible times, extended by `margin` pixels on both sides. */
export function windowOf({ viewport }: Sheet, margin = 0): readonly [from: Millis, to: Millis] {
  return [timeAt(viewport, -margin), timeAt(viewport, viewport.extent + margin)];
}

/** Transforms the canvas so that painters can use (along, across) coordinates in either orientation. */
export function rotateCanvas({ ctx, ratio, layout }: Sheet): void {
  if (layout.vertical) ctx.setTransform(0, ratio, ratio, 0, 0, 0);
  else ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
}

export interface TextStyle {
  readonly fill: string;
  readonly size?: number;
  readonly bold?: boolean;
  readonly align?: CanvasTextAlign;
  /** Outlines the letters in the background colour, so that they stay legible on top of lines. */
  readonly halo?: boolean;
  /** Hides whatever is behind the text. Only for left-aligned text. */
  readonly covers?: boolean;
}

/** Writes upright text in either orientation. The text is centred vertically on the given point. */
export function write(
  sheet: Sheet,
  text: string,
  along: number,
  across: number,
  { fill, size = 11, bold = false, align = 'left', halo = false, covers = false }: TextStyle,
): void {
  const { ctx, ratio, layout, palette, font } = sheet;
  const [x, y] = layout.vertical ? [across, along] : [along, across];
  ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
  ctx.font = fontOf(font, size, bold);
  ctx.textAlign = align;
  ctx.textBaseline = 'middle';
  if (covers) {
    ctx.fillStyle = palette('var(--surface)');
    ctx.fillRect(x - 2, y - size / 2 - 1, ctx.measureText(text).width + 4, size + 2);
  }
  if (halo) {
    ctx.strokeStyle = palette('var(--surface)');
    ctx.lineWidth = 3;
    ctx.lineJoin = 'round';
    ctx.strokeText(text, x, y);
  }
  ctx.fillStyle = palette(fill);
  ctx.fillText(text, x, y);
  rotateCanvas(sheet);
}

export function fontOf(family: string, size: number, bold: boolean): string {
  return `${bold ? '600 ' : ''}${size}px ${family}`;
}

/** One cache per palette, because a diagram gets a new palette when the typeface arrives or the language changes. */
const widthCaches = new WeakMap<Palette, Map<string, number>>();

/** The width of a text in pixels. Measurements are cached. */
export function widthOf(sheet: Sheet, text: string, size = 11, bold = false): number {
  const font = fontOf(sheet.font, size, bold);
  const key = `${font} ${text}`;
  if (!widthCaches.has(sheet.palette)) widthCaches.set(sheet.palette, new Map());
  const widths = widthCaches.get(sheet.palette)!;
  const known = widths.get(key);
  if (known !== undefined) return known;
  if (widths.size > 5_000) widths.clear();
  sheet.ctx.font = font;
  const { width } = sheet.ctx.measureText(text);
  widths.set(key, width);
  return width;
}

export function paintBackground(sheet: Sheet): void {
  const { ctx, layout, palette, ratio } = sheet;
  ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
  ctx.fillStyle = palette('var(--surface)');
  ctx.fillRect(0, 0, layout.width, layout.height);
}
