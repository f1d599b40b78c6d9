import { expect, test } from 'vitest';
import type { Pane } from '#placement/lab/plan.ts';
import { paneTitle } from './pane-title.ts';

const ring = (points: number): Pane => ({ scheme: 'ring', settings: { points } });

test.each<[Pane, string, string]>([
  [{ scheme: 'mod', settings: {} }, 'Consistent hashing', 'Hash mod N'],
  [ring(100), '1 virtual node each', '100 virtual nodes each'],
  [
    { scheme: 'ring', settings: { points: 1, hash: 'md5' } },
    'Consistent hashing (Hash function: xxh64)',
    'Consistent hashing (Hash function: md5)',
  ],
  [ring(1), 'Consistent hashing (A)', 'Consistent hashing (B)'],
])('a ring and %j have different titles', (other, ...titles) => {
  expect([0, 1].map((index) => paneTitle([ring(1), other], index, 'en'))).toEqual(titles);
});
