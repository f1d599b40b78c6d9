import { expect, test } from 'vitest';
import type { LinkId } from '#model/ids.ts';
import { bySide } from './sides.ts';

const CUT = { cut: true, held: false, latency: null, loss: null };
const ROWS = ['n1', 'n2', 'n3'].map((node) => ({ node }));

function shown(...cut: readonly LinkId[]): string {
  const links = Object.fromEntries(cut.map((link) => [link, CUT]));
  return bySide(ROWS, links)
    .map(({ row, isTorn }) => (isTorn ? `| ${row.node}` : row.node))
    .join(' ');
}

test('the rows of each side are together, with a tear between the sides', () => {
  expect(shown('n1>n2', 'n2>n1', 'n2>n3', 'n3>n2')).toBe('n1 n3 | n2');
});

test('a partial or one-way cut neither moves a row nor draws a tear', () => {
  expect([shown(), shown('n1>n2', 'n2>n1'), shown('n2>n1', 'n2>n3')]).toEqual(['n1 n2 n3', 'n1 n2 n3', 'n1 n2 n3']);
});

test('rows are grouped by site, and a site that a tear divides has a heading on each side', () => {
  const sites = { of: { n1: 'A', n2: 'B', n3: 'A' }, roundTrips: { 'A>B': 10 } };
  const headed = (...cut: readonly LinkId[]) =>
    bySide(ROWS, Object.fromEntries(cut.map((link) => [link, CUT])), sites).map(({ row, site }) => [site, row.node]);
  expect(headed().flat().filter(Boolean)).toEqual(['A', 'n1', 'n3', 'B', 'n2']);
  const torn = headed('n1>n3', 'n3>n1', 'n2>n3', 'n3>n2');
  expect(torn.flat().filter(Boolean)).toEqual(['A', 'n1', 'B', 'n2', 'A', 'n3']);
});
