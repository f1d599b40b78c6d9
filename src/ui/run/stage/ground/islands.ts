/** The sides of a partition whose nodes keep their places. Bridges join the nodes of a side into one island. */
import type { Point } from '#base/geometry.ts';
import type { World } from '#model/world.ts';
import { bodyOf, contains } from '#ui/run/stage/geometry/free-space.ts';
import { along, type Place } from '#ui/run/stage/geometry/lane.ts';
import { areaOf, type Layout } from '#ui/run/stage/geometry/layout.ts';
import { distance, pointOn, rightOf, shifted } from '#ui/run/stage/geometry/route.ts';
import { isCut, type Groups } from '#ui/run/stage/links/groups.ts';

export interface Bridge {
  readonly from: Place;
  readonly to: Place;
  /** Its centre line. */
  readonly points: readonly Point[];
  readonly halfWidth: number;
}

export interface Island {
  /** The nodes that get a torn edge. */
  readonly places: readonly Place[];
  readonly bridges: readonly Bridge[];
}

const STEP_PX = 8;
/** How far a bridge's control point may swing out, as a share of the distance between its ends. */
const BENDS = [0, 0.2, -0.2, 0.4, -0.4, 0.7, -0.7, 1, -1];
/** The cost of one step of a bridge. */
const COST = { free: 1, crowded: 6, blocked: 200 } as const;

/** How far the torn edge reaches beyond a node. */
export const shoreOf = ({ halfHeight }: Place): number => Math.max(6, Math.min(11, 0.38 * halfHeight));

/** The largest side keeps the rest of the stage. Bridges avoid other nodes, and as far as they can what `isCrowded`. */
export function islandsOf(
  layout: Layout,
  sides: Groups,
  links: World['links'],
  isCrowded: (point: Point) => boolean,
): readonly Island[] {
  const [mainland = [], ...cutOff] = sides
    .toSorted((a, b) => b.length - a.length)
    .map((side) => side.map((id) => layout.places[id]!));
  const connect = (places: readonly Place[]): readonly Bridge[] => {
    const others = [mainland, ...cutOff].flat().filter((place) => !places.includes(place));
    const boxes = others.map((place) => {
      const gap = 2 * shoreOf(place);
      return bodyOf({ ...place, halfWidth: place.halfWidth + gap, halfHeight: place.halfHeight + gap });
    });
    const costAt = (point: Point): number => {
      if (!contains(areaOf(layout), point) || boxes.some((box) => contains(box, point))) return COST.blocked;
      return isCrowded(point) ? COST.crowded : COST.free;
    };
    const candidates = places
      .flatMap((a, i) => places.slice(0, i).flatMap((b) => (isCut(links, a.id, b.id) ? [] : bridgesOf(a, b))))
      .map((bridge) => ({ bridge, cost: bridge.points.reduce((sum, point) => sum + costAt(point), 0) }));
    return spanningTree(candidates.sort((a, b) => a.cost - b.cost).map(({ bridge }) => bridge));
  };
  return cutOff.map((places) => ({ places, bridges: connect(places) }));
}

/** The possible bridges between two nodes. */
function bridgesOf(from: Place, to: Place): readonly Bridge[] {
  const middle = along({ from, to }, 0.5);
  const vias = BENDS.map((bend) => shifted(middle, rightOf(from, to), bend * distance(from, to)));
  return vias.map((via) => {
    const steps = 1 + Math.round((distance(from, via) + distance(via, to) + distance(from, to)) / 2 / STEP_PX);
    const points = Array.from({ length: steps + 1 }, (_, step) => pointOn({ from, via, to }, step / steps));
    return { from, to, points, halfWidth: 0.75 * shoreOf(from) };
  });
}

/** Prim's algorithm. The candidates are sorted by cost. */
function spanningTree(candidates: readonly Bridge[]): readonly Bridge[] {
  const tree: Bridge[] = [];
  const joined = new Set<Place>();
  for (let next = candidates[0]; next; next = candidates.find(({ from, to }) => joined.has(from) !== joined.has(to))) {
    tree.push(next);
    joined.add(next.from).add(next.to);
  }
  return tree;
}
