/** The stage of a hash ring: the members sit on the ring, and the clients and spare servers in the corners. */
import type { Box, Point, Size } from '#base/geometry.ts';
import type { NodeId } from '#model/protocol.ts';
import type { RingSeat } from '#model/panels/server-ring.ts';
import { boxAt, isFree } from '#ui/run/stage/geometry/free-space.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import { placementOf, type Layout, type Room } from '#ui/run/stage/geometry/layout.ts';
import { counterPlaces } from './counter-places.ts';
import { dialOf, type Dial } from './dial.ts';
import { distanceTo } from './text.ts';

export type Seating = readonly Pick<RingSeat, 'node' | 'tokens' | 'isMember' | 'isOffstage'>[];

const CARDS = {
  large: { width: 132, height: 70 },
  small: { width: 88, height: 46 },
  name: { width: 44, height: 32 },
} as const;
/** The widths that the scenario's title and the hint may take. */
const TITLE_PX = 400;
const HINT = { width: 400, height: 32 } as const;
const SHRINK_PX = 8;
const MIN_SIDE_PX = 160;
/** Rather than make the ring smaller than this, the clients show only their names. */
const CROWDED_SIDE_PX = 192;
/** Messages between members pass at most this share of the radius from the centre, which keeps them off the keys. */
const INSIDE = 0.52;
/** The width of a client's card for long values, such as several versions. */
const WIDE_CARD_PX = 196;
/** Where that has no room, a small card takes this much of the margin on each side. */
const BULGE_PX = 2;

export interface RingLayout {
  readonly dial: Dial;
  readonly layout: Layout;
  /** The size of a client's card. */
  readonly card: Size;
}

/** The ring reaches up beside the title, unless the label of a rule that is off takes the rest of that row. */
export function layoutRing(
  given: Room,
  seats: Seating,
  clients: readonly NodeId[],
  hasRuleLabel = false,
  hasLongValues = false,
): RingLayout {
  const room = { ...given, bottom: given.height - 2 };
  const spares = seats.filter(({ isMember, isOffstage }) => !isMember && !isOffstage).map(({ node }) => node);
  // One corner is kept for a server that leaves, so that the ring does not change its size.
  const needed = clients.length + Math.max(1, spares.length);
  const title: Box = { left: 0, top: 0, right: hasRuleLabel ? room.width : TITLE_PX, bottom: room.top };
  const top = room.width > 2 * title.right ? 0 : Math.max(0, room.top - (hasRuleLabel ? 8 : 16));
  const usual = room.type.isLarge ? CARDS.large : CARDS.small;
  const least = cornersOf(room, dialOf(room, [], top, CROWDED_SIDE_PX), usual).length < needed ? CARDS.name : usual;
  let side = Math.min(room.width, room.height - top);
  while (side > MIN_SIDE_PX && cornersOf(room, dialOf(room, [], top, side), least).length < needed) side -= SHRINK_PX;
  const dial = { ...dialOf(room, seats, top, side), title };
  const wide = { height: CARDS.small.height + (room.type.isLarge ? 8 : 0), width: WIDE_CARD_PX };
  const card = hasLongValues && cornersOf(room, dial, wide).length >= clients.length + spares.length ? wide : least;
  const corners = cornersOf(room, dial, card);
  const corner = (index: number): Point => corners[index % corners.length] ?? dial.centre;
  const circle = (id: NodeId, { x, y }: Point, radius: number): Place => ({
    id,
    x,
    y,
    shape: 'circle',
    halfWidth: radius,
    halfHeight: radius,
  });
  const servers = dial.seats.map((seat, index) => {
    if (seats[index]!.isMember) return circle(seat.node, seat, dial.seatRadius);
    // The servers that are not drawn wait behind the last spare, so a partition that is drawn puts them on its side.
    const { x, y } = corner(
      clients.length + (spares.includes(seat.node) ? spares.indexOf(seat.node) : spares.length - 1),
    );
    // A spare server is drawn smaller and higher than a client's card, so that its tag fits below it.
    return circle(seat.node, { x, y: y - 4 }, card.height / 2 - 4);
  });
  const cards = clients.map((id, index): Place => ({
    id,
    ...corner(index),
    shape: 'box',
    halfWidth: card.width / 2 + (hasLongValues && card === CARDS.small ? BULGE_PX : 0),
    halfHeight: card.height / 2,
  }));
  const isMember = ({ id }: Place) => !spares.includes(id) && !clients.includes(id);
  const via = (a: Place, b: Place) => (isMember(a) && isMember(b) ? throughInside(dial, a, b) : undefined);
  const hint = { left: 0, right: HINT.width, top: room.height - HINT.height, bottom: room.height };
  const layout: Layout = {
    ...room,
    ...placementOf(servers, cards),
    hasHint: room.hasHint && room.type.isLarge && distanceTo(hint, dial.centre) > dial.walkRadius,
    tagWidth: least === usual ? usual.width + 4 : 0,
    crown: 0,
    via,
    counterPlaces: (...parts) => counterPlaces(dial, ...parts),
    spares: seats.flatMap((seat) => (seat.isMember ? [] : [seat.node])),
    formation: spares.join(),
  };
  return { dial, layout, card };
}

/** The places along the left and right edges that are clear of the ring and its walk, corners first. */
export function cornersOf(room: Room, { centre, walkRadius, numberRadius }: Dial, card: Size): readonly Point[] {
  const margin = room.type.isLarge ? 20 : 5;
  const [left, right] = [margin + card.width / 2, room.width - margin - card.width / 2];
  const [first, last] = [room.top + card.height / 2, room.height - margin - card.height / 2];
  const area = { left: 0, top: 0, right: room.width, bottom: room.height };
  const pitch = card.height + 8;
  const taken: Box[] = [];
  return [0, 1, 2]
    .flatMap((row) => [
      { x: right, y: first + row * pitch },
      { x: right, y: last - row * pitch },
      { x: left, y: last - row * pitch - (room.hasHint && room.type.isLarge ? 22 : 0) },
      { x: left, y: room.top + card.height / 2 + row * pitch },
    ])
    .filter((point) => {
      const box = boxAt(point, card);
      const fits =
        distanceTo(box, centre) >= walkRadius + (room.type.isLarge ? numberRadius : 2) && isFree(box, taken, area);
      if (fits) taken.push(box);
      return fits;
    });
}

/** The control point of a curve between two members. Neighbours would otherwise be joined along the ring. */
function throughInside({ centre, radius }: Dial, a: Point, b: Point): Point {
  const [x, y] = [(a.x + b.x) / 2 - centre.x, (a.y + b.y) / 2 - centre.y];
  const pull = 2 * Math.min(1, (INSIDE * radius) / (Math.hypot(x, y) || 1)) - 1;
  return { x: centre.x + pull * x, y: centre.y + pull * y };
}
