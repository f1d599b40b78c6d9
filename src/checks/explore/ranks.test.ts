import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ELSEWHERE, Origins } from './ranks.ts';

const WORKERS = 3;

/** In the order in which workers meet them. More than 32 successors take several words. */
const levels = fc.uniqueArray(
  fc.record({ rank: fc.integer({ min: -5, max: 12 }), successor: fc.nat(100), owner: fc.nat(WORKERS - 1) }),
  { selector: ({ rank, successor }) => `${rank} ${successor}`, maxLength: 80, size: 'max' },
);

test('each worker learns the ranks of its states among all origins', async () => {
  await fc.assert(
    fc.property(fc.array(levels, { maxLength: 3 }), (all) => {
      const workers = Array.from({ length: WORKERS }, () => new Origins());
      let first = 0;
      for (const level of all) {
        const end = first + level.length;
        workers.forEach((origins, me) => {
          origins.begin(first);
          for (const [at, { rank, successor, owner }] of level.entries())
            origins.set(first + at, rank, owner === me ? successor : ELSEWHERE);
        });
        const sets = workers.map((origins) => origins.toSet(end));
        const ordered = level.toSorted((a, b) => a.rank - b.rank || a.successor - b.successor);
        for (const [me, origins] of workers.entries())
          expect([...origins.queue(end, sets)]).toEqual(
            ordered.map((state) => (state.owner === me ? first + level.indexOf(state) : ELSEWHERE)),
          );
        first = end;
      }
    }),
  );
});
