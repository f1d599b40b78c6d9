import { expect, test } from 'vitest';
import { firstItems, lastItems } from './cut-list.ts';

test('a list is marked where it is cut, and only if it is', () => {
  const items = ['a', 'b', 'c'];
  expect([firstItems(items, 2), lastItems(items, 2)]).toEqual([
    ['a', 'b', '…'],
    ['…', 'b', 'c'],
  ]);
  expect([firstItems(items, 3), lastItems(items, 3)]).toEqual([items, items]);
});
