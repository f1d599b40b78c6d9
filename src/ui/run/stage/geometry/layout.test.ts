import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { along, border } from './lane.ts';
import { laneBetween } from './lane-between.ts';
import { roomOf } from './layout.ts';
import { layoutWhole } from '#ui/run/stage/ground/ground-layout.ts';
import { distance, pointOn, routeOf } from './route.ts';

const room = roomOf({ width: 864, height: 572 }, false);
const cast = { servers: ['n1', 'n2', 'n3', 'n4', 'n5'], clients: ['c1'], resource: null };

describe('routeOf', () => {
  it('bends around a server that stands between two others', () => {
    const layout = layoutWhole(room, { cast, shape: 'star', hasValues: true });
    const between = layout.places['n3']!;
    for (const route of [routeOf(layout, 'n2', 'n4'), routeOf(layout, 'n4', 'n2')])
      for (let step = 0; step <= 20; step++)
        expect(distance(pointOn(route, step / 20), between)).toBeGreaterThan(between.halfWidth);
  });
});

describe('laneBetween', () => {
  const { places } = layoutWhole(room, { cast, shape: 'circle', hasValues: false });

  it('goes from border to border', () => {
    const [a, b] = [places['n1']!, places['n3']!];
    const lane = laneBetween(a, b);
    expect(Math.hypot(lane.from.x - a.x, lane.from.y - a.y)).toBeGreaterThan(border(a, lane.ahead));
    expect(Math.hypot(lane.to.x - b.x, lane.to.y - b.y)).toBeGreaterThan(border(b, lane.ahead));
    expect(along(lane, 0)).toEqual(lane.from);
    expect(distance(along(lane, 1), lane.to)).toBeCloseTo(0);
  });

  it('keeps both directions apart all the way', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom('n1', 'n2', 'n3', 'c1'),
        fc.constantFrom('n4', 'n5'),
        fc.double({ min: 0, max: 1, noNaN: true }),
        (a, b, fraction) => {
          const there = along(laneBetween(places[a]!, places[b]!), fraction);
          const back = along(laneBetween(places[b]!, places[a]!), 1 - fraction);
          expect(Math.hypot(there.x - back.x, there.y - back.y)).toBeCloseTo(16);
        },
      ),
    );
  });
});
