/** Times, sizes and ratios as people read them: few digits, always with a unit. */
import type { Millis } from '#model/protocol.ts';

export interface MeasureStrings {
  /** '640 ms', '1.284 s', '2 min 5 s'. */
  readonly duration: (millis: Millis) => string;
  /** Of the clock, which moves: '1.280 s'. */
  readonly clock: (millis: Millis) => string;
  /** '812 B', '31 kB', '2.4 MB'. */
  readonly bytes: (count: number) => string;
  /** '12', '3.4'; '–' when there is nothing to divide by. */
  readonly ratio: (count: number, by: number) => string;
}
