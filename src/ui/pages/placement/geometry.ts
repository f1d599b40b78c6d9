/** Pure functions that compute the positions on a placement's canvas, in pixels. */
import type { Point, Size } from '#base/geometry.ts';
import { countWhile } from '#base/binary-search.ts';
import { fmix32 } from '#base/prng.ts';
import { MARK } from '#placement/lab/marks.ts';
import type { PlacementStats } from '#placement/lab/stats.ts';

interface Area extends Size {
  readonly left: number;
  readonly top: number;
}

export interface Geometry {
  readonly width: number;
  readonly height: number;
  /** The area inside the margins. */
  readonly figure: Area;
  /** The centre and radius of a ring or disc. */
  readonly centre: Point;
  readonly radius: number;
  /** The thickness of a ring. Keys are drawn inside it. */
  readonly thickness: number;
  /** The number of columns and rows in a slot table, and the size of a cell. */
  readonly columns: number;
  readonly rows: number;
  readonly cell: number;
}

const MARGIN = 4;
/** The minimum size in pixels at which a slot has an outline. */
export const MIN_SLOT_PX = 14;
const LABELS = 22;
const CROSS_GAP_PX = 8;
/** The top of the range band, as a fraction of the figure's height. */
const RANGES_AT = 0.62;

export function geometryOf(
  width: number,
  height: number,
  { figure, exercise }: Pick<PlacementStats, 'figure'> & Partial<PlacementStats>,
): Geometry {
  const room = { left: MARGIN, top: MARGIN, width: width - 2 * MARGIN, height: Math.max(40, height - 2 * MARGIN) };
  // An exercise names every server at its position, which needs more room.
  const [across, down] = exercise ? [6 * LABELS, 1.6 * LABELS] : [2 * LABELS, LABELS];
  const radius = Math.max(24, Math.min(width - across, room.height - down) / 2);
  const slots = figure.shape === 'slots' ? figure.owners.length : 1;
  const cell = cellOf(room, slots);
  const rows = Math.ceil(slots / Math.max(1, Math.floor(room.width / cell)));
  return {
    width,
    height,
    figure: room,
    centre: { x: width / 2, y: room.top + room.height / 2 },
    radius,
    thickness: Math.min(13, radius / 9),
    columns: Math.ceil(slots / rows),
    rows,
    cell,
  };
}

/** Returns the largest cell size at which `count` square cells fit in the box. */
function cellOf({ width, height }: Area, count: number): number {
  let cell = Math.sqrt((width * height) / count);
  while (Math.floor(width / cell) * Math.floor(height / cell) < count && cell > 0.25) cell *= 0.98;
  return Math.min(cell, 120);
}

/** Converts a fraction of a turn to an angle, measured clockwise from the top. */
export function angleOf(turn: number): number {
  return 2 * Math.PI * turn - Math.PI / 2;
}

export function onCircle({ centre }: Geometry, turn: number, radius: number): Point {
  const angle = angleOf(turn);
  return { x: centre.x + radius * Math.cos(angle), y: centre.y + radius * Math.sin(angle) };
}

/** The centre of a slot. */
export function slotSpot({ figure, columns, rows, cell }: Geometry, slot: number): Point {
  const left = figure.left + (figure.width - columns * cell) / 2;
  const top = figure.top + (figure.height - rows * cell) / 2;
  return { x: left + ((slot % columns) + 0.5) * cell, y: top + (Math.floor(slot / columns) + 0.5) * cell };
}

/** The box of the range band within the figure. */
export function rangeBox({ figure }: Geometry): Area {
  return { left: figure.left, top: figure.top + figure.height * RANGES_AT, width: figure.width, height: 28 };
}

/** Returns a pseudo-random number between 0 and 1 that is stable for each key. */
export function jitter(index: number, salt = 0): number {
  return fmix32(index + Math.imul(salt + 1, 0x9e3779b9)) / 0x1_0000_0000;
}

/** Returns where a key is drawn: inside the ring at its angle, in its slot, or above its range. */
export function keySpot(
  geometry: Geometry,
  { figure }: Pick<PlacementStats, 'figure'>,
  position: number,
  index: number,
): Point {
  const spot = { x: 0, y: 0 };
  placeKey(spot, geometry, figure, position, index);
  return spot;
}

/** Like `keySpot`, but writes into an existing object to avoid allocating for each of 100,000 keys. */
export function placeKey(
  spot: { x: number; y: number },
  { centre, radius, thickness, figure: box, columns, rows, cell }: Geometry,
  figure: PlacementStats['figure'],
  position: number,
  index: number,
): void {
  switch (figure.shape) {
    case 'ring':
    case 'scores': {
      const angle = angleOf(position);
      const out =
        figure.shape === 'ring'
          ? (radius - thickness) * (0.96 - jitter(index) * 0.36)
          : radius * (0.15 + 0.85 * Math.sqrt(jitter(index)));
      spot.x = centre.x + out * Math.cos(angle);
      spot.y = centre.y + out * Math.sin(angle);
      break;
    }
    case 'slots': {
      spot.x =
        box.left +
        (box.width - columns * cell) / 2 +
        ((position % columns) + 0.5) * cell +
        (jitter(index, 1) - 0.5) * Math.max(cell - 5, cell / 2);
      spot.y =
        box.top +
        (box.height - rows * cell) / 2 +
        (Math.floor(position / columns) + 0.5) * cell +
        (jitter(index) - 0.5) * Math.max(cell - 5, cell / 2);
      break;
    }
    case 'ranges': {
      const band = box.top + box.height * RANGES_AT;
      spot.x = box.left + (box.width * (position + jitter(index))) / figure.owners.length;
      spot.y = band - 5 - jitter(index, 1) * (band - box.top - 8);
      break;
    }
  }
}

/** The keys that get a cross because they have lost their majority. Close neighbours share one, so that it stays legible. */
export function crossSpots(geometry: Geometry, stats: PlacementStats): readonly Point[] {
  const cells = new Map<number, Point>();
  const columns = Math.ceil(geometry.width / CROSS_GAP_PX) + 2;
  const neighbours = [0, -columns, columns].flatMap((row) => [row, row - 1, row + 1]);
  stats.marks?.forEach((mark, key) => {
    if (mark !== MARK.lostMajority) return;
    const { x, y } = keySpot(geometry, stats, stats.positions[key]!, key);
    const cell = Math.floor(y / CROSS_GAP_PX) * columns + Math.floor(x / CROSS_GAP_PX);
    const isNear = (other?: Point): boolean =>
      other !== undefined && Math.max(Math.abs(other.x - x), Math.abs(other.y - y)) < CROSS_GAP_PX;
    if (!neighbours.some((offset) => isNear(cells.get(cell + offset)))) cells.set(cell, { x, y });
  });
  return [...cells.values()];
}

/** Returns the roster index of the server at a position, or -1 if there is none. */
export function placeAt(geometry: Geometry, { figure, exercise }: PlacementStats, { x, y }: Point): number {
  const { centre, radius } = geometry;
  if (figure.shape === 'ring') {
    // In an exercise, a server is drawn at the end of its arc, so half of it lies on the next one.
    const gaps = Array.from(exercise ? figure.positions : [], (turn) => onCircle(geometry, turn, radius)).map((at) =>
      Math.hypot(at.x - x, at.y - y),
    );
    const nearest = Math.min(...gaps);
    if (nearest < LABELS) return figure.owners[gaps.indexOf(nearest)]!;
    const distance = Math.hypot(x - centre.x, y - centre.y);
    if (distance < radius / 2 || distance > radius + LABELS) return -1;
    return figure.owners[pointOf(figure.positions, turnOf(geometry, { x, y }))] ?? -1;
  }
  if (figure.shape === 'slots') return figure.owners[slotAt(geometry, { x, y })] ?? -1;
  if (figure.shape === 'ranges') {
    const box = rangeBox(geometry);
    return y < box.top || y > box.top + box.height
      ? -1
      : (figure.owners[Math.floor(((x - box.left) / box.width) * figure.owners.length)] ?? -1);
  }
  return -1;
}

function turnOf({ centre }: Geometry, { x, y }: Point): number {
  const turn = (Math.atan2(y - centre.y, x - centre.x) + Math.PI / 2) / (2 * Math.PI);
  return turn < 0 ? turn + 1 : turn;
}

function slotAt({ figure, columns, rows, cell }: Geometry, { x, y }: Point): number {
  const column = Math.floor((x - figure.left - (figure.width - columns * cell) / 2) / cell);
  const row = Math.floor((y - figure.top - (figure.height - rows * cell) / 2) / cell);
  return column < 0 || column >= columns || row < 0 || row >= rows ? -1 : row * columns + column;
}

/** Returns the index of the first virtual node at or after a fraction of a turn, wrapping around at the end. */
export function pointOf(positions: Float64Array, turn: number): number {
  const index = countWhile(positions.length, (at) => positions[at]! < turn);
  return index === positions.length ? 0 : index;
}
