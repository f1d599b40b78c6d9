/** The paths between nodes. A path is straight unless it has to bend around another node. */
import type { Line, Point } from '#base/geometry.ts';
import type { NodeId } from '#model/protocol.ts';
import { contains, outlineOf, tagBoxOf } from './free-space.ts';
import { along, type Place } from './lane.ts';
import { areaOf, type Layout } from './layout.ts';

/** A quadratic Bézier curve with the control point `via`. */
interface Curve {
  readonly from: Point;
  readonly via: Point;
  readonly to: Point;
}

export interface Route extends Curve {
  /** The curve as SVG path data. */
  readonly path: string;
}

/** Returns a point on a route. `fraction` is 0 at its start and 1 at its end. */
export function pointOn(curve: Curve, fraction: number): Point {
  return blossom(curve, fraction, fraction);
}

/** The control point of the part of a curve between two fractions. For equal fractions it is on the curve. */
function blossom({ from, via, to }: Curve, start: number, end: number): Point {
  return along({ from: along({ from, to: via }, start), to: along({ from: via, to }, start) }, end);
}

export const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

/** The unit vector to the right of the direction from one point to another. */
export function rightOf(from: Point, to: Point): Point {
  const length = distance(from, to);
  if (length === 0) return { x: 1, y: 0 };
  return { x: (from.y - to.y) / length, y: (to.x - from.x) / length };
}

export const shifted = ({ x, y }: Point, by: Point, times: number): Point => ({
  x: x + by.x * times,
  y: y + by.y * times,
});

/** How far a point is to the right of a line. It is negative on the left. */
export function offsetFrom([from, to]: Line, { x, y }: Point): number {
  const right = rightOf(from, to);
  return (x - from.x) * right.x + (y - from.y) * right.y;
}

/** The offset of a message's route from the link, so that messages in opposite directions never meet. */
const ASIDE = 6;
/** The gap between a node and the end of a route. */
const GAP = 6;

const known = new WeakMap<Layout, Map<string, Route>>();

function cached(layout: Layout, key: string, make: () => Route): Route {
  const routes = known.get(layout) ?? new Map<string, Route>();
  known.set(layout, routes);
  const route = routes.get(key) ?? make();
  routes.set(key, route);
  return route;
}

/** The route of the messages from one node to another. */
export function routeOf(layout: Layout, from: NodeId, to: NodeId, aside = ASIDE): Route {
  return cached(layout, `${from} ${to} ${aside}`, () => {
    const [a, b] = [layout.places[from]!, layout.places[to]!];
    const right = rightOf(a, b);
    const via = from < to ? controlPoint(layout, a, b) : controlPoint(layout, b, a);
    const curve = { from: shifted(a, right, aside), via: shifted(via, right, aside), to: shifted(b, right, aside) };
    return trimmed(layout, curve, a, b);
  });
}

/** The line of the link between two nodes. */
export const wireOf = (layout: Layout, a: NodeId, b: NodeId): Route => routeOf(layout, a, b, 0);

/** A straight route that starts or ends at a free point, such as one on a tear. */
export function straightRoute(layout: Layout, from: Place | Point, to: Place | Point): Route {
  return trimmed(layout, { from, via: along({ from, to }, 0.5), to }, from, to);
}

function trimmed(layout: Layout, curve: Curve, a: Place | Point, b: Place | Point): Route {
  const step = 2 / Math.max(20, distance(a, b));
  let [start, end] = [0, 1];
  while (start < end - 2 * step && isAt(layout, a, pointOn(curve, start))) start += step;
  while (end > start + step && isAt(layout, b, pointOn(curve, end))) end -= step;
  const [from, via, to] = [pointOn(curve, start), blossom(curve, start, end), pointOn(curve, end)];
  const text = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;
  return { from, via, to, path: `M${text(from)}Q${text(via)} ${text(to)}` };
}

/** Whether a point is on or close to a node, its crown or its tag. */
function isAt({ crown, tagWidth }: Layout, place: Place | Point, point: Point): boolean {
  if (!('shape' in place)) return false;
  const [dx, dy] = [Math.abs(point.x - place.x), Math.abs(point.y - place.y)];
  if (place.shape === 'box') return dx < place.halfWidth + GAP && dy < place.halfHeight + GAP;
  const radius = place.halfWidth;
  if (Math.hypot(dx, dy) < radius + GAP) return true;
  if (point.y < place.y) return dx < 0.3 * radius && dy < radius + crown + 2;
  return tagWidth > 0 && contains(tagBoxOf(place, Math.min(tagWidth, 1.8 * radius + 12)), { ...point, y: point.y - 4 });
}

/** How far a route may swing out, as multiples of the distance that clears a server. */
const BENDS = [0, 1, -1, 1.4, -1.4, 2, -2];
const SAMPLES = Array.from({ length: 23 }, (_, i) => (i + 1) / 24);

/** Most fixed layouts are too dense for detours, so their routes are always straight. */
function controlPoint(layout: Layout, a: Place, b: Place): Point {
  const middle = along({ from: a, to: b }, 0.5);
  if (layout.grounds === undefined && !layout.hasDetours) return layout.via?.(a, b) ?? middle;
  const others = layout.servers.filter((place) => place !== a && place !== b);
  const boxes = others.flatMap((place) => outlineOf({ ...place, halfWidth: place.halfWidth + 2 * ASIDE }));
  const clearance = Math.max(0, ...others.map(({ halfHeight }) => halfHeight)) + 26;
  let best = { via: middle, cost: Infinity };
  for (const bend of BENDS) {
    const via = shifted(middle, rightOf(a, b), 2 * bend * clearance);
    const points = SAMPLES.map((fraction) => pointOn({ from: a, via, to: b }, fraction));
    // If there is room, a detour also keeps clear of the values beside the servers.
    const taken =
      bend === 0 || !layout.type.isLarge
        ? boxes
        : [...boxes, ...others.flatMap(({ id }) => layout.slots.get(id) ?? [])];
    const hidden = points.filter((at) => !contains(areaOf(layout), at) || taken.some((box) => contains(box, at)));
    if (hidden.length === 0) return via;
    const cost = hidden.length + Math.abs(bend);
    if (cost < best.cost) best = { via, cost };
  }
  return best.via;
}

/** The path data of an arrowhead at the end of a route. */
export function arrowAt({ via, to }: Pick<Route, 'via' | 'to'>): string {
  const angle = Math.atan2(to.y - via.y, to.x - via.x);
  const barb = (turn: number) =>
    `${(to.x - 9 * Math.cos(angle + turn)).toFixed(1)} ${(to.y - 9 * Math.sin(angle + turn)).toFixed(1)}`;
  return `M${barb(0.55)}L${to.x.toFixed(1)} ${to.y.toFixed(1)}L${barb(-0.55)}`;
}
