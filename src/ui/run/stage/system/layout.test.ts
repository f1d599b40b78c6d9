import { expect, test } from 'vitest';
import { firstBranch } from '#app/run/branch.ts';
import { overlap } from '#base/geometry.ts';
import store from '#protocols/store/index.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { bodyOf } from '#ui/run/stage/geometry/free-space.ts';
import { roomOf } from '#ui/run/stage/geometry/layout.ts';
import { layoutSystem } from './layout.ts';

const STAGES = [
  { width: 1_000, height: 400 },
  { width: 633, height: 520 },
  { width: 484, height: 330 },
  { width: 374, height: 330 },
];

test.each([
  [{ shards: 1 }, 3, 12],
  [{ shards: 3 }, 1, 12],
  [{ shards: 6, cache: true }, 3, 12],
  [{ shards: 3, zones: 3 }, 1, 12],
  [{ shards: 2, copies: 2, zones: 3, cache: true }, 1, 12],
  [{ shards: 12, copies: 5, routers: 6 }, 5, 7],
])(
  'with %j and %i clients, all nodes are on the stage, apart, and copies have a radius of %i px',
  (settings, count, radius) => {
    const scenario = { ...storeScenario(settings), clients: Array.from({ length: count }, (_, i) => `c${i + 1}`) };
    const { world } = firstBranch(store, scenario).moments[0]!;
    for (const size of STAGES) {
      const layout = layoutSystem(roomOf(size, false), store.views.en.system!(scenario, world, world));
      const nodes = [...scenario.servers, ...scenario.clients].map((id) => ({ id, ...bodyOf(layout.places[id]!) }));
      const boxes = [...nodes, ...layout.zones];
      expect(layout.zones.map(({ zone }) => zone)).toEqual('zones' in settings ? ['z1', 'z2', 'z3'] : []);
      expect(
        boxes.filter((box) => box.left < 0 || box.top < 0 || box.right > size.width || box.bottom > size.height),
      ).toEqual([]);
      expect(boxes.filter((box, i) => boxes.slice(0, i).some((other) => overlap(box, other) > 0))).toEqual([]);
      expect(layout.servers.find(({ shape }) => shape === 'circle')!.halfWidth).toBeGreaterThanOrEqual(radius);
    }
  },
);
