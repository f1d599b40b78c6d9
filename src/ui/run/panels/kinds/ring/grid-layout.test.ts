import { expect, test } from 'vitest';
import type { KeyColumn } from '#model/panels/server-ring.ts';
import { chooseNames, layoutGrid } from './grid-layout.ts';

function layOut(count: number, missing: readonly number[] = []) {
  const columns = Array.from({ length: count }, (_, i): KeyColumn => {
    const isStored = !missing.includes(i);
    const cells = { n1: { state: isStored ? 'stored' : 'missing', isStored, wasStored: isStored } } as const;
    return { key: `k${i}`, owner: 'n1', cells, live: isStored ? 3 : 2, health: isStored ? 'full' : 'short' };
  });
  return layoutGrid({ width: 480, height: 320 }, { rows: ['n1'], columns, change: null });
}

test.each([2, 21, 89, 90, 2_000])('%i keys fit the width, and none is left out', (count) => {
  const { left, margin, pitch, columns } = layOut(count);
  expect(Math.round(left + pitch * columns.length + margin)).toBeLessThanOrEqual(480);
  expect(pitch).toBeGreaterThanOrEqual(4);
  expect(columns.flatMap(({ keys }) => keys)).toHaveLength(count);
});

test('merged columns show their worst state', () => {
  const flawed = layOut(500, [8]).columns.filter(({ health }) => health !== 'full');
  expect(flawed).toMatchObject([{ key: 'k6', live: 2, cells: { n1: { state: 'missing' } } }]);
});

test('narrow columns name the current key, and the flawed keys that have room', () => {
  expect([...chooseNames(layOut(60, [10, 30, 31]), ['k11']).values()]).toEqual(['k11', 'k30']);
});
