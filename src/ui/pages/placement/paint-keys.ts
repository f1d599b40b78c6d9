/** Draws all keys as dots, and the key that is being followed. */
import { MARK } from '#placement/lab/marks.ts';
import { angleOf, crossSpots, keySpot, onCircle, placeKey, pointOf } from './geometry.ts';
import { showsNewest } from './results.ts';
import type { Sheet } from './sheet.ts';

/** The size of a dot in px, for up to this many keys. */
const DOT_SIZES = [
  [200, 6],
  [3_000, 2.4],
  [30_000, 1.5],
  [Infinity, 1],
] as const;
/** Dots shrink in a smaller picture. */
const FULL_SIZE_RADIUS_PX = 75;

/**
 * Draws one dot per key directly into pixel data, so that 100,000 keys do not delay a frame. `lit` highlights the keys
 * that moved or lost copies, or else the newest ones.
 */
export function keyDots(sheet: Sheet, ratio: number, lit: boolean): ImageData {
  const { geometry, stats, selected } = sheet;
  const image = new ImageData(Math.ceil(geometry.width * ratio), Math.ceil(geometry.height * ratio));
  const pixels = new Uint32Array(image.data.buffer);
  const { positions, owners } = stats;
  const marks = lit && (stats.moves || stats.loss?.someCopy) ? stats.marks : null;
  const firstBold = lit && showsNewest(stats) ? positions.length - stats.newest!.count : 0;
  const [warn, bad] = [pixelOf(sheet.palette('var(--warn)')), pixelOf(sheet.palette('var(--bad)'))];
  const scale = ratio * Math.min(1, geometry.radius / FULL_SIZE_RADIUS_PX);
  const size = Math.max(1, Math.round(scale * DOT_SIZES.find(([most]) => positions.length <= most)![1]));
  const inks = new Uint32Array(Math.max(-1, ...stats.places) + 2);
  for (const place of [-1, ...stats.places]) inks[place + 1] = sheet.ink(place);
  const spot = { x: 0, y: 0 };
  // Dots overlap, so the keys that moved would look like more than their share if they were larger or drawn last.
  for (let i = 0; i < positions.length; i += 1) {
    const place = owners[i]!;
    const mark = marks?.[i];
    const dim = marks
      ? mark === MARK.none || mark === MARK.lostMajority
      : selected >= 0
        ? selected !== place
        : i < firstBold;
    const colour = mark === MARK.lostMajority ? bad : mark === MARK.lostCopy ? warn : inks[place + 1]!;
    const ink = dim ? (colour & 0x00ffffff) | 0x48000000 : colour;
    placeKey(spot, geometry, stats.figure, positions[i]!, i);
    stamp(
      pixels,
      image.width,
      image.height,
      Math.round(spot.x * ratio - size / 2),
      Math.round(spot.y * ratio - size / 2),
      size,
      ink,
    );
  }
  return image;
}

function stamp(
  pixels: Uint32Array,
  width: number,
  height: number,
  x: number,
  y: number,
  size: number,
  ink: number,
): void {
  for (let dy = 0; dy < size; dy += 1) {
    for (let dx = 0; dx < size; dx += 1)
      if (x + dx >= 0 && x + dx < width && y + dy >= 0 && y + dy < height) pixels[(y + dy) * width + x + dx] = ink;
  }
}

/** Dots are too small to have shapes, so crosses are drawn over the dimmed dots of keys without a majority. */
export function paintCrosses({ ctx, geometry, stats, palette }: Sheet): void {
  const crosses = new Path2D(
    crossSpots(geometry, stats)
      .map(({ x, y }) => `M${x - 3} ${y - 3}l6 6m0-6l-6 6`)
      .join(''),
  );
  ctx.strokeStyle = palette('var(--surface)');
  ctx.lineWidth = 4;
  ctx.stroke(crosses);
  ctx.strokeStyle = palette('var(--ink)');
  ctx.lineWidth = 1.8;
  ctx.stroke(crosses);
}

const probe = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });

/** Converts a CSS colour to an opaque pixel value. */
export function pixelOf(css: string): number {
  if (probe === null) return 0xff000000;
  probe.fillStyle = css;
  probe.fillRect(0, 0, 1, 1);
  return new Uint32Array(probe.getImageData(0, 0, 1, 1).data.buffer)[0]!;
}

/** Draws the followed key: its position and the path to its owner. */
export function paintFollowed(sheet: Sheet): void {
  const { ctx, geometry, stats, palette } = sheet;
  const { followed, figure } = stats;
  if (followed === null) return;
  const accent = palette('var(--accent)');
  const spot =
    figure.shape === 'ring'
      ? onCircle(geometry, followed.position, geometry.radius + 4)
      : keySpot(geometry, stats, followed.position, 0);
  ctx.strokeStyle = accent;
  ctx.fillStyle = accent;
  if (figure.shape === 'ring' && figure.positions.length > 0) {
    const end = figure.positions[pointOf(figure.positions, followed.position)]!;
    ctx.lineWidth = 2.5;
    ctx.beginPath();
    ctx.arc(
      geometry.centre.x,
      geometry.centre.y,
      geometry.radius + 4,
      angleOf(followed.position),
      angleOf(end < followed.position ? end + 1 : end),
    );
    ctx.stroke();
    const tip = onCircle(geometry, end, geometry.radius + 4);
    ctx.beginPath();
    ctx.arc(tip.x, tip.y, 3, 0, 2 * Math.PI);
    ctx.fill();
  }
  ctx.lineWidth = 2;
  ctx.beginPath();
  ctx.arc(spot.x, spot.y, 6, 0, 2 * Math.PI);
  ctx.fillStyle = palette('var(--surface)');
  ctx.fill();
  ctx.stroke();
}
