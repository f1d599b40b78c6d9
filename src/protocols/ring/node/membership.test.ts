/** Tests the merging of ring membership, and the preference lists derived from it. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { toObject } from '#base/key-table.ts';
import type { Plain } from '#model/protocol.ts';
import { ring } from '#protocols/ring/ring.ts';
import { format } from '#protocols/ring/text/format.ts';
import {
  foundingRing,
  isForward,
  mergedRing,
  sameRing,
  versionOf,
  withStatus,
  type Membership,
  type Status,
} from './membership.ts';
import { shareAlong, tokensOf, isOn, allReplicasOf, positionOf, routesOf } from './routes.ts';
import { RING_SETTINGS } from './settings.ts';

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];
const DEFAULTS = Object.fromEntries(RING_SETTINGS.map(({ key, value }) => [key, value]));
const env = (config: object = {}) => ({ servers: SERVERS, config: { ...DEFAULTS, ...config } });
const status = fc.constantFrom<Status>('joining', 'normal', 'leaving', 'gone');
const rings = fc.dictionary(
  fc.constantFrom(...SERVERS),
  fc.record({ status, stamp: fc.integer({ min: 1, max: 4 }) }),
) as fc.Arbitrary<Membership>;
const KEYS = Array.from({ length: 300 }, (_, i) => `key-${i}`);

describe('merging rings', () => {
  test('gives the same result in any order and with duplicates', async () => {
    await fc.assert(
      fc.property(rings, rings, rings, (a, b, c) => {
        expect(sameRing(mergedRing(a, b), mergedRing(b, a))).toBe(true);
        expect(sameRing(mergedRing(a, mergedRing(b, c)), mergedRing(mergedRing(a, b), c))).toBe(true);
        expect(mergedRing(a, a)).toBe(a);
      }),
      { numRuns: 100 },
    );
  });

  test('never loses a change, and the version reflects it', async () => {
    await fc.assert(
      fc.property(rings, rings, (a, b) => {
        const both = mergedRing(a, b);
        expect([isForward(a, both), isForward(b, both)]).toEqual([true, true]);
        expect(versionOf(both)).toBeGreaterThanOrEqual(Math.max(versionOf(a), versionOf(b)));
      }),
      { numRuns: 100 },
    );
  });
});

describe('preference lists', () => {
  test('have N distinct servers, in different racks where possible', () => {
    const routes = routesOf(env({ racks: 'n1:a n2:a n3:b n4:b n5:c n6:c' }), foundingRing(env()));
    for (const key of KEYS) {
      const { natural } = routes.at(positionOf(key));
      expect(new Set(natural).size).toBe(3);
      expect(new Set(natural.map((node) => Math.ceil(Number(node[1]) / 2))).size).toBe(3);
    }
  });

  test('a server that joins takes keys from others and moves none between them', () => {
    const before = withStatus(foundingRing(env({ members: 'n1 n2 n3 n4 n5' })), 'n6', 'joining');
    const routes = routesOf(env(), before);
    const after = routesOf(env(), withStatus(before, 'n6', 'normal'));
    for (const key of KEYS) {
      const { natural, future } = routes.at(positionOf(key));
      expect(after.at(positionOf(key)).natural).toEqual(future);
      expect(future.filter((node) => node !== 'n6')).toEqual(natural.filter((node) => future.includes(node)));
      expect(natural.filter((node) => !future.includes(node)).length).toBe(future.includes('n6') ? 1 : 0);
      expect(allReplicasOf({ natural, future })).toHaveLength(future.includes('n6') ? 4 : 3);
    }
  });

  test('a listed server has exactly the given tokens, and the others keep their hashed ones', () => {
    const placed = env({ positions: 'n1:0 n2:90, n2:270°' });
    expect([tokensOf(placed, 'n1'), tokensOf(placed, 'n2')]).toEqual([[0], [2 ** 30, 3 * 2 ** 30]]);
    expect(tokensOf(placed, 'n3')).toEqual(tokensOf(env(), 'n3'));
  });

  test('a disk with replicasOnly keeps only the keys of which its server is a replica', () => {
    const config = { copies: 2, positions: 'n1:0 n2:60 n3:120 n4:180 n5:240 n6:300' };
    const keysOn = (self: string, replicasOnly: Plain) => {
      const disk = format({ store: { x: '1', z: '2' }, replicasOnly }, { ...env(config), self, clients: [], off: [] });
      return Object.keys(toObject(disk.store)).join();
    };
    expect(['n1', 'n2', 'n3', 'n4', 'n5', 'n6'].map((id) => keysOn(id, true))).toEqual(['z', '', 'x', 'x', '', 'z']);
    expect(keysOn('n2', false)).toBe('x,z');
    expect(() => keysOn('n2', 'yes')).toThrow(`the disk field 'replicasOnly' is "yes"; write true or false`);
  });

  test('arcs cover the circle exactly once, and a lookup returns the arc’s servers', () => {
    const routes = routesOf(env(), foundingRing(env()));
    for (const key of KEYS) {
      const on = routes.arcs.filter((arc) => isOn(arc, positionOf(key)));
      expect(on).toHaveLength(1);
      expect(on[0]!.natural).toEqual(routes.at(positionOf(key)).natural);
      expect(on[0]!.owner).toBe(on[0]!.natural[0]);
      const share = shareAlong(on[0]!, positionOf(key));
      expect(share > 0 && share <= 1).toBe(true);
    }
  });
});

test.each([
  [
    { members: 'n1 n9' },
    "the setting 'members' names 'n9', which is not a server; servers are n1, n2, n3, n4, n5, n6, so change the setting or add that server",
  ],
  [{ racks: 'n1' }, "'n1' does not say which rack the server is in; write n1:a n2:a n3:b"],
  [{ positions: 'n9:10' }, "the setting 'positions' names 'n9', which is not a server"],
  [{ positions: 'n1=10' }, "'n1=10' in the setting 'positions' is not a server with an angle; write n1:0"],
  [{ positions: 'n1:360' }, "'n1:360' in the setting 'positions' needs an angle in degrees, at least 0 and below 360"],
  [{ positions: 'n1:-5' }, 'needs an angle in degrees'],
  [{ positions: 'n1:10:20' }, 'needs an angle in degrees'],
  [{ positions: 'n1:10 n2:10.0' }, "'n2:10.0' in the setting 'positions' is where n1 already has a token"],
  [{ positions: Array.from({ length: 33 }, (_, i) => `n1:${i}`).join() }, 'gives n1 more than 32 tokens'],
])('an invalid setting is rejected at boot: %j', (config, why) => {
  expect(() => ring.boot({ ...env(config), self: 'n1', clients: [], off: [] }, null, 0)).toThrow(why);
});
