/** Animates keys that move between servers. Each curves towards the centre on its way to its new position. */
import { easeCubicInOut } from 'd3';
import type { Point } from '#base/geometry.ts';
import { MARK } from '#placement/lab/marks.ts';
import { keySpot } from './geometry.ts';
import type { Sheet } from './sheet.ts';

/** A key that is moving from one server to another. */
export interface MovingKey {
  readonly from: Point;
  readonly to: Point;
  readonly was: number;
  readonly is: number;
  /** When the key starts moving, as a fraction of the animation's length. */
  readonly start: number;
}

/** Draws each moving key at its position for the given time, in its owner's colour. */
export function paintMovingKeys(sheet: Sheet, keys: readonly MovingKey[], time: number): void {
  const { ctx } = sheet;
  const over = sheet.geometry.centre;
  const size = keys.length > 600 ? 2 : 3;
  for (const { from, to, was, is, start } of keys) {
    const t = (time - start) / 0.55;
    if (t <= 0 || t >= 1) continue;
    const eased = easeCubicInOut(t);
    const [a, b, c] = [(1 - eased) ** 2, 2 * eased * (1 - eased), eased ** 2];
    ctx.fillStyle = sheet.colour(eased < 0.5 ? was : is);
    ctx.fillRect(
      a * from.x + b * over.x + c * to.x - size / 2,
      a * from.y + b * over.y + c * to.y - size / 2,
      size,
      size,
    );
  }
}

type Drawn = Pick<Sheet, 'geometry' | 'stats'>;

/** Returns a limited, evenly spread sample of the keys that moved. */
export function movingKeysOf(before: Drawn, after: Drawn, most: number): readonly MovingKey[] {
  const moved: number[] = [];
  after.stats.marks?.forEach((mark, key) => mark === MARK.moved && moved.push(key));
  const spot = ({ geometry, stats }: Drawn, key: number): Point => keySpot(geometry, stats, stats.positions[key]!, key);
  const count = Math.min(most, moved.length);
  return Array.from({ length: count }, (_, i) => {
    const key = moved[Math.floor((i * moved.length) / count)]!;
    const [was, is] = [before.stats.owners[key]!, after.stats.owners[key]!];
    return { from: spot(before, key), to: spot(after, key), was, is, start: (0.45 * i) / count };
  });
}
