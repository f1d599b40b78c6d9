/** Keeps track of what a row's texts must not cover. */
import { collide, type CentredBox } from '#base/geometry.ts';
import type { Row } from './grid.ts';
import { LEAD_PX } from './style.ts';

/** How far a text may reach beyond the end of its row. */
export const OVERHANG_PX = 22;

export class FreeSpace {
  private readonly row: Row;
  private readonly taken: CentredBox[] = [];

  constructor(row: Row) {
    this.row = row;
  }

  reserve(box: CentredBox): void {
    this.taken.push(box);
  }

  isFree(box: CentredBox): boolean {
    const { left, right, grid } = this.row;
    const { x, y, width, height } = box;
    const fitsAlong = x - width / 2 >= left - LEAD_PX && x + width / 2 <= right + OVERHANG_PX;
    const fitsAcross = y - height / 2 >= 0 && y + height / 2 <= grid.breadth;
    return fitsAlong && fitsAcross && !this.taken.some((other) => collide(box, other));
  }

  /** Reserves the cheapest free box, or the first of equals. Returns null if none costs less than `limit`. */
  take<T extends CentredBox>(
    boxes: readonly T[],
    costOf: (box: T, index: number) => number,
    limit = Infinity,
  ): T | null {
    let best: T | null = null;
    let lowest = limit;
    for (const [index, box] of boxes.entries()) {
      const cost = costOf(box, index);
      if (cost >= lowest || !this.isFree(box)) continue;
      best = box;
      lowest = cost;
    }
    if (best !== null) this.reserve(best);
    return best;
  }
}
