import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Choice } from '#model/choice.ts';
import { bridge, halves, majoritiesRing } from './partition-shapes.ts';
import { isolate, linksBetween } from './partitions.ts';

const servers = (n: number) => Array.from({ length: n }, (_, i) => `n${i + 1}`);

/** The nodes that each node can still receive from, itself included. */
function hears(all: readonly string[], choice: Choice): readonly (readonly string[])[] {
  const cut = new Set(
    choice.type === 'cut' ? choice.links : choice.type === 'partition' ? linksBetween(choice.groups) : [],
  );
  return all.map((to) => all.filter((from) => from === to || !cut.has(`${from}>${to}`)));
}

test('isolate separates one node and leaves the rest connected', () => {
  expect(hears(servers(3), isolate(servers(3), 'n2'))).toEqual([['n1', 'n3'], ['n2'], ['n1', 'n3']]);
});

test('halves creates a minority and a majority', () => {
  expect(halves(servers(5))).toEqual({
    type: 'partition',
    groups: [
      ['n1', 'n2'],
      ['n3', 'n4', 'n5'],
    ],
  });
});

test('in a bridge only the middle node reaches both sides', () => {
  expect(hears(servers(5), bridge(servers(5))).map((group) => group.length)).toEqual([3, 3, 5, 3, 3]);
});

test(
  'in a majorities ring every node reaches a majority, and with five or more nodes a different one',
  { tags: 'slow' },
  async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 4, max: 9 }), (n) => {
        const groups = hears(servers(n), majoritiesRing(servers(n)));
        for (const [i, group] of groups.entries()) {
          expect(group.length).toBeGreaterThan(n / 2);
          for (const id of group) expect(groups[Number(id.slice(1)) - 1]).toContain(`n${i + 1}`);
        }
        if (n >= 5) expect(new Set(groups.map((group) => group.join())).size).toBe(n);
      }),
    );
  },
);
