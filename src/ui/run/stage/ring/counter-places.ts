/** Where a server's counter can go: outside the ring beside the server, or inside if there is no room. */
import { series, type Box, type Point, type Size } from '#base/geometry.ts';
import { boxAt, crosses } from '#ui/run/stage/geometry/free-space.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import type { Layout } from '#ui/run/stage/geometry/layout.ts';
import { distance, offsetFrom } from '#ui/run/stage/geometry/route.ts';
import { pointAt, type Dial } from './dial.ts';
import { distanceTo } from './text.ts';

/** The distance of the inner places from the centre, as a share of the radius. */
const INSIDE = 0.3;
const GAPS_PX = [6, 18, 40];
const EDGE_PX = 4;
const COST = { nearerToAnother: 30, onClientRoute: 40, inside: 400, acrossTear: 500 } as const;

export function counterPlaces(
  dial: Dial,
  { top, bottom, width, clients, servers, tear }: Layout,
  node: Place,
  size: Size,
): readonly { box: Box; cost: number }[] {
  const { centre, radius, walkRadius } = dial;
  const option = (at: Point, cost: number) => {
    const isAcross = tear !== undefined && offsetFrom(tear.line, at) * offsetFrom(tear.line, node) < 0;
    return { box: boxAt(at, size), cost: cost + (isAcross ? COST.acrossTear : 0) };
  };
  const outside = series(top + size.height / 2, bottom - size.height / 2 - EDGE_PX, 12).flatMap((y) =>
    GAPS_PX.flatMap((gap) => {
      const down = Math.max(0, Math.abs(y - centre.y) - size.height / 2);
      const across = Math.sqrt(Math.max(0, (walkRadius + gap) ** 2 - down ** 2)) + size.width / 2;
      return 2 * (across + EDGE_PX) + size.width > width
        ? []
        : [-1, 1].map((side) => ({ x: centre.x + side * across, y }));
    }),
  );
  const costOutside = (box: Box): number =>
    distanceTo(box, node) / 2 +
    (servers.some((other) => distanceTo(box, other) < distanceTo(box, node)) ? COST.nearerToAnother : 0) +
    clients.filter((client) => crosses([node, client], box)).length * COST.onClientRoute;
  const inside = series(0, 7, 1).map((i) => pointAt(dial, i / 8, INSIDE * radius));
  return [
    ...outside.map((at) => option(at, costOutside(boxAt(at, size)))),
    // The furthest is least in the way of the server's own messages.
    ...inside.map((at) => option(at, COST.inside - distance(at, node) / 4)),
  ];
}
