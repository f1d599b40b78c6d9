import { expect, test } from 'vitest';
import type { RingArc, RingKey, RingOwner } from '#model/panels/panels.ts';
import { arcItem, keyItem, highlightsOf, emphasisOfArc, ownerItem, nextItem } from './navigation.ts';

const owner = (id: string): RingOwner => ({ id, node: id, label: id, tone: 'idle', share: 0, load: null, text: '' });
const arc = (from: number, to: number, copies: readonly string[]): RingArc => ({
  from,
  to,
  owner: copies[0]!,
  copies,
  state: 'settled',
  label: '',
  text: '',
});
const key = (label: string, at: number): RingKey => ({ at, label, state: 'agreed', text: '' });

// n2's arc wraps around the top, and n1 has two adjacent arcs.
const panel = {
  owners: ['n1', 'n2', 'n3'].map(owner),
  arcs: [
    arc(0.9, 0.1, ['n2', 'n1']),
    arc(0.1, 0.4, ['n1', 'n3']),
    arc(0.4, 0.6, ['n1', 'n3']),
    arc(0.6, 0.9, ['n3', 'n2']),
  ],
  keys: [key('top', 0), key('a', 0.2), key('b', 0.3), key('late', 0.95)],
};
const looks = (item: string | null) =>
  panel.arcs.map((one, i) => emphasisOfArc(highlightsOf(panel, item), one.owner, i));

test('a key highlights its arc, including across the top and at the end of the arc', () => {
  expect(
    [key('x', 0.95), key('x', 0), key('x', 0.1), key('x', 0.11)].map(
      (one) => highlightsOf({ ...panel, keys: [one] }, keyItem(one))!.arc,
    ),
  ).toEqual([0, 0, 0, 1]);
});
test('an owner highlights its arcs', () => {
  expect(looks(ownerItem('n1'))).toEqual(['dim', 'met', 'met', 'dim']);
});
test('nothing is dimmed when no item is hovered or the item no longer exists', () => {
  for (const item of [null, 'arc 0.77', 'key gone', 'owner n9'])
    expect(looks(item)).toEqual(['plain', 'plain', 'plain', 'plain']);
});
test('an arc highlights its owner’s other arcs', () => {
  expect(looks(arcItem(panel.arcs[1]!))).toEqual(['dim', 'lit', 'met', 'dim']);
});
test('arrow keys cycle through arcs or keys, and switch between the two', () => {
  const [first, second, , last] = panel.arcs.map(arcItem);
  expect([
    nextItem(last!, 'ArrowRight', panel),
    nextItem(first!, 'ArrowLeft', panel),
    nextItem(second!, 'End', panel),
    nextItem(last!, 'Home', panel),
  ]).toEqual([first, last, last, first]);
  expect([
    nextItem(second!, 'ArrowDown', panel),
    nextItem('key b', 'ArrowUp', panel),
    nextItem('key late', 'ArrowRight', panel),
    nextItem('key top', 'ArrowLeft', panel),
  ]).toEqual(['key a', second, 'key top', 'key late']);
  expect([
    nextItem(second!, 'a', panel),
    nextItem('owner n1', 'ArrowDown', panel),
    nextItem(second!, 'ArrowDown', { ...panel, keys: [] }),
  ]).toEqual([null, null, null]);
});
test('ArrowDown moves from an arc to its first key, or else to the next key clockwise', () => {
  const [over, , third] = panel.arcs.map(arcItem);
  expect([nextItem(over!, 'ArrowDown', panel), nextItem(third!, 'ArrowDown', panel)]).toEqual(['key late', 'key late']);
});
