/**
 * The claims of the scenarios with sites that a single run does not show.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { run } from '#library/index.ts';

test.each([
  [3, 'Standby', true],
  [3, 'Main', false],
  [2, 'Standby', false],
  [2, 'Main', false],
])('with %i servers in Main and two in Standby, a write succeeds without %s: %s', (count, lost, succeeds) => {
  const servers = { Main: ['main-1', 'main-2', 'main-3'].slice(0, count), Standby: ['sb-1', 'sb-2'] };
  const survivor = lost === 'Main' ? 'sb-1' : 'main-1';
  const plan = `1s write x = 1; 2s crash ${lost}; 4s request c1>${survivor} put x 2`;
  const { operations } = run('raft', { servers, roundTrips: '10ms', plan, until: 10_000 });
  expect(operations.map(({ outcome }) => outcome === 'ok')).toEqual([true, succeeds]);
});

test.each([1, 2, 3])('with seed %i, a write takes about 25 ms with a near leader and 160 ms with a far one', (seed) => {
  const { operations } = run('raft', { scenario: 'far-leader', seed });
  const [near, , far] = operations.map(({ invoked, returned }) => returned! - invoked);
  expect(Math.abs(near! - 25)).toBeLessThanOrEqual(5);
  expect(Math.abs(far! - 160)).toBeLessThanOrEqual(10);
});
