import { expect, test, vi } from 'vitest';
import { ToySpace } from '#testing/toy-protocols/toy-space.ts';
import { Precomputed } from './precomputed.ts';
import { NO_BOUNDS, Search } from './search.ts';
import { Successors } from './space.ts';

/** A binary tree of five levels, in which the step to the last state violates a property. */
const edges = Array.from({ length: 30 }, (_, i) => ({
  from: `${(i + 2) >> 1}`,
  to: `${i + 2}`,
  action: 'down',
  ...(i === 29 ? { violates: 'law' } : {}),
}));

/** Runs one worker that owns every state and can precompute `waiting` states at the end of each level. */
function searchedByLevels(waiting: number, depth = Infinity) {
  const space = new ToySpace({ first: ['1'], edges });
  const expand = vi.spyOn(space, 'expand');
  const options = { order: 'breadth', bounds: { ...NO_BOUNDS, depth }, all: true, seed: 1 } as const;
  const search = new Search(space, options, { me: 0, workers: 1, send: () => {} });
  let early = 0;
  search.shareOut(1);
  for (let level = 0; level < 5; level++) {
    const before = expand.mock.calls.length;
    search.precompute(waiting);
    early += expand.mock.calls.length - before;
    search.closeLevel();
    search.descend([]);
    while (search.advance(3));
  }
  const { bytes: _, ...progress } = search.progress();
  return { progress, early, expanded: expand.mock.calls.length };
}

test.each([
  [3, 12],
  [100, 31],
])('precomputing %i states per level changes nothing and expands each state once', (waiting, early) => {
  const { progress } = searchedByLevels(0);
  expect(progress).toMatchObject({ distinct: 31, terminal: 16, violations: [{ property: 'law', length: 5 }] });
  expect(searchedByLevels(waiting)).toEqual({ progress, early, expanded: 31 });
});

test('states at the depth bound are not precomputed', () => {
  expect(searchedByLevels(100, 3)).toMatchObject({ progress: { distinct: 7 }, early: 3, expanded: 3 });
});

test('a long wait uses at most 17 MB', { tags: 'slow' }, () => {
  const precomputed = new Precomputed();
  const out = new Successors(7);
  for (let action = 0; action < 10; action++) out.add(action);
  while (!precomputed.isFull) precomputed.push(out);
  expect(precomputed.bytes).toBeLessThan(17 * 2 ** 20);
  precomputed.restart(precomputed.end);
  expect(precomputed.isFull).toBe(false);
});
