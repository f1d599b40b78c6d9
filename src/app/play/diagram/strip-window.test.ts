import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FIRST_WINDOW, moveWindow } from './strip-window.ts';

test('after any jumps, the window holds the round, and 21 to 40 rounds if the run has that many', async () => {
  const jump = fc.tuple(fc.integer({ min: 1, max: 500 }), fc.nat(100));
  await fc.assert(
    fc.property(fc.array(jump), (jumps) => {
      let window = FIRST_WINDOW;
      for (const [round, later] of jumps) {
        const count = round + later;
        window = moveWindow(window, round, count);
        const size = Math.min(window.last, count) - window.first + 1;
        expect([window.first <= round, round <= window.last]).toEqual([true, true]);
        expect([size >= Math.min(21, count), size <= 40]).toEqual([true, true]);
        expect(moveWindow(window, window.first, count)).toBe(window);
      }
    }),
  );
});
