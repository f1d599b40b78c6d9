import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EMPTY_TABLE, withoutValue, withValue } from '#base/key-table.ts';
import { envOf } from '#kernel/initial-world.ts';
import plugin from '#protocols/ring/index.ts';
import { digestOf } from './items.ts';
import { EMPTY_TREE, leafOf, withLeaf } from './merkle.ts';
import { isOn, positionOf, shareAlong } from './routes.ts';
import { ServerTurn } from './server-turn.ts';
import { bootServer } from './server.ts';
import type { Slot, Slots } from './state.ts';
import { keysUnder, ownTree } from './tree-index.ts';

const [state] = bootServer(envOf(plugin.protocol, plugin.scenarios[0]!.scenario, 'n1'), null, 0);
const slotWith = (at: number): Slot => ({
  item: { entries: [], anonymous: [{ id: 'c1.1@n1', value: '1', at }] },
  actor: null,
});

/** Each update starts from any earlier store, as after stepping back or branching. A null version deletes the key. */
const updates = fc.array(fc.tuple(fc.nat(), fc.nat(60), fc.option(fc.nat(2))), { maxLength: 25, size: 'max' });

test('the trees depend only on the store, whichever stores came before it', async () => {
  await fc.assert(
    fc.property(updates, (steps) => {
      const stores: (readonly [Slots, ReadonlyMap<string, Slot>])[] = [[EMPTY_TABLE, new Map()]];
      for (const [back, number, version] of steps) {
        const [earlier, earlierSlots] = stores.at(-1 - (back % Math.min(3, stores.length)))!;
        const [key, slots] = [`k${number}`, new Map(earlierSlots)];
        if (version === null) slots.delete(key);
        else slots.set(key, slotWith(version));
        const store = version === null ? withoutValue(earlier, key) : withValue(earlier, key, slots.get(key)!);
        stores.push([store, slots]);
        const turn = new ServerTurn({ ...state, disk: { ...state.disk, store } }, 0);
        const trees = turn.routes.arcs.map((arc) => {
          const keys = [...slots.keys()].filter((one) => isOn(arc, positionOf(one)));
          const leaves = [...Map.groupBy(keys, (one) => leafOf(shareAlong(arc, positionOf(one))))];
          return leaves.reduce((tree, [leaf, under]) => {
            expect(new Set(keysUnder(turn, arc, leaf))).toEqual(new Set(under));
            return withLeaf(tree, leaf, new Map(under.map((one) => [one, digestOf(slots.get(one)!.item)])));
          }, EMPTY_TREE);
        });
        expect(turn.routes.arcs.map((arc) => ownTree(turn, arc))).toEqual(trees);
      }
    }),
    { numRuns: 10 },
  );
});
