/** Finds a straight tear between two sides of a ring. The members keep their seats, and the others move to their sides. */
import { boxAround, series, type Box, type Line, type Point } from '#base/geometry.ts';
import type { NodeId } from '#model/protocol.ts';
import { boxAt, contains, isFree } from '#ui/run/stage/geometry/free-space.ts';
import { along, type Place } from '#ui/run/stage/geometry/lane.ts';
import { areaOf, placementOf, type Layout, type Tear } from '#ui/run/stage/geometry/layout.ts';
import { distance, offsetFrom, pointOn, rightOf, shifted } from '#ui/run/stage/geometry/route.ts';
import type { Groups } from '#ui/run/stage/links/groups.ts';
import { cornersOf, type RingLayout } from './layout.ts';
import { distanceTo } from './text.ts';

const REACH_PX = { min: 6, max: 13 } as const;
const STEP_DEGREES = 3;
const STEP_PX = 10;
/** A node that reaches both sides belongs on the tear. `narrow` is per px of reach, and `slanted` per degree. */
const COST = { moved: 30, offTear: 60, underTitle: 25, narrow: 6, slanted: 0.3 } as const;

/** `guests` are the clients and spare servers that are drawn. Returns null if no straight tear fits. */
export function tornLayout(ring: RingLayout, sides: Groups, guests: readonly NodeId[]): Layout | null {
  const { dial, layout } = ring;
  const seats = sides.map((side) => side.filter((id) => !guests.includes(id)).map((id) => layout.places[id]!));
  if (seats.length !== 2 || seats[0]!.length === 0) return null;
  const options = series(0, 359, STEP_DEGREES).flatMap((degrees) => {
    const direction = { x: Math.cos((degrees * Math.PI) / 180), y: Math.sin((degrees * Math.PI) / 180) };
    const half = Math.hypot(layout.width, layout.height + layout.top) / 2 + STEP_PX;
    const through = (point: Point): Line => [shifted(point, direction, -half), shifted(point, direction, half)];
    const axis = through(dial.centre);
    const [left, right] = seats.map((side) => side.map((seat) => offsetFrom(axis, seat)));
    // A side without members is torn off beside the ring.
    const beside = [dial.walkRadius, dial.walkRadius + 2 * (dial.seatRadius + REACH_PX.max + 1)] as const;
    const [from, to] = right!.length === 0 ? beside : [Math.max(...left!), Math.min(...right!)];
    const reach = Math.min(REACH_PX.max, (to - from) / 2 - dial.seatRadius - 1);
    if (reach < REACH_PX.min) return [];
    const tear = { line: through(shifted(dial.centre, rightOf(...axis), (from + to) / 2)), reach, sides };
    const placed = placeGuests(ring, tear, guests);
    if (placed === null) return [];
    const cost =
      placed.cost +
      (pointsOf(tear).some((point) => contains(dial.title!, point)) ? COST.underTitle : 0) +
      (REACH_PX.max - reach) * COST.narrow +
      Math.min(degrees % 90, 90 - (degrees % 90)) * COST.slanted -
      (to - from) / 2;
    return [{ tear, points: placed.points, cost }];
  });
  const [best] = options.toSorted((a, b) => a.cost - b.cost);
  return best === undefined ? null : withTear(layout, best.tear, best.points);
}

export function pointsOf({ line: [from, to] }: Tear): readonly Point[] {
  return series(0, 1, STEP_PX / distance(from, to)).map((share) => along({ from, to }, share));
}

/** Squares that together cover the tear. */
export function boxesOf(tear: Tear): readonly Box[] {
  return pointsOf(tear).map((point) => boxAround(point, 0.8 * tear.reach));
}

/** The index of the side on which the whole box lies, or -1 if it touches the tear. */
export function sideOf({ line, reach }: Tear, { left, right, top, bottom }: Box): number {
  const offsets = [left, right].flatMap((x) => [top, bottom].map((y) => offsetFrom(line, { x, y })));
  return Math.max(...offsets) < -reach ? 0 : Math.min(...offsets) > reach ? 1 : -1;
}

/** Each guest takes the nearest free place on its side. Those that are already there choose first. */
function placeGuests({ dial, layout, card }: RingLayout, tear: Tear, guests: readonly NodeId[]) {
  const area = { ...areaOf(layout), left: 4, right: layout.width - 4 };
  const corners = cornersOf(layout, dial, card);
  const onTear = pointsOf(tear).filter(
    (at) => distanceTo(boxAt(at, card), dial.centre) > dial.walkRadius + dial.numberRadius,
  );
  const wanted = (id: NodeId): number => tear.sides.findIndex((side) => side.includes(id));
  const isOnSide = (id: NodeId, at: Point): boolean => sideOf(tear, boxAt(at, card)) === wanted(id);
  const rank = (id: NodeId): number => (wanted(id) === -1 ? 2 : isOnSide(id, layout.places[id]!) ? 0 : 1);
  const points = new Map<NodeId, Point>();
  const taken: Box[] = [];
  let cost = 0;
  for (const id of guests.toSorted((a, b) => rank(a) - rank(b))) {
    const home = layout.places[id]!;
    const nearest = (all: readonly Point[]): Point | undefined =>
      all.filter((at) => isFree(boxAt(at, card), taken, area)).sort((a, b) => distance(a, home) - distance(b, home))[0];
    const proper = rank(id) === 0 ? home : nearest(rank(id) === 2 ? onTear : corners.filter((at) => isOnSide(id, at)));
    const point = proper ?? (rank(id) === 2 ? nearest(corners) : undefined);
    if (point === undefined) return null;
    cost += proper === undefined ? COST.offTear : proper === home ? 0 : COST.moved;
    points.set(id, { x: point.x, y: point.y });
    taken.push(boxAt(point, { width: card.width + 8, height: card.height + 6 }));
  }
  return { points, cost };
}

function withTear(layout: Layout, tear: Tear, points: ReadonlyMap<NodeId, Point>): Layout {
  // A spare that is not drawn stays behind the one that is.
  const move = (place: Place): Place => ({
    ...place,
    ...(points.get(place.id) ?? [...points].find(([id]) => distance(layout.places[id]!, place) === 0)?.[1]),
  });
  // Messages within a side must not curve over the tear.
  const via = (from: Place, to: Place): Point | undefined => {
    const bent = layout.via?.(from, to);
    const side = tear.sides.findIndex((nodes) => nodes.includes(from.id) && nodes.includes(to.id));
    return bent && sideOf(tear, boxAround(pointOn({ from, via: bent, to }, 0.5), 8)) === side ? bent : undefined;
  };
  const placement = placementOf(layout.servers.map(move), layout.clients.map(move));
  return { ...layout, ...placement, tear, via, formation: `${layout.formation} ${tear.sides.join('|')}` };
}
