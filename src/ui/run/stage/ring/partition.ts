/**
 * A partition of a ring is a straight tear if one fits. Otherwise, isolated nodes get a torn edge. If that does not show
 * the sides, each node has its side's letter, and a list names them.
 */
import { boxAround, series, type Box, type Point, type Size } from '#base/geometry.ts';
import { wrap } from '#base/wrap.ts';
import { textWidth } from '#base/text-width.ts';
import type { NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import type { ringStrings } from '#ui/run/panels/kinds/ring/strings/en.ts';
import { bodyOf, boxAt, isFree, outlineOf } from '#ui/run/stage/geometry/free-space.ts';
import { border, type Place } from '#ui/run/stage/geometry/lane.ts';
import { areaOf, type Layout, type Tear } from '#ui/run/stage/geometry/layout.ts';
import { distance, rightOf, shifted } from '#ui/run/stage/geometry/route.ts';
import type { Island } from '#ui/run/stage/ground/islands.ts';
import { sidesOf } from '#ui/run/stage/ground/sides.ts';
import { isCut, type Groups } from '#ui/run/stage/links/groups.ts';
import type { Dial } from './dial.ts';
import type { RingLayout, Seating } from './layout.ts';
import { boxesOf, pointsOf, sideOf, tornLayout } from './tear.ts';
import { distanceTo, textAt, type Text } from './text.ts';

type Strings = (typeof ringStrings)['en']['partition'];

/** A side's letter, at one of its nodes or in the list. */
export interface Badge extends Point {
  readonly side: number;
  readonly place?: Place;
}

export interface RingPartition {
  readonly layout: Layout;
  readonly sides: Groups;
  readonly islands: readonly Island[];
  readonly badges: readonly Badge[];
  /** The sizes of the sides, and the notes on nodes that reach several. */
  readonly labels: readonly Text[];
  /** The lines of the list of sides, which are aligned on the left. */
  readonly list: readonly Text[];
  readonly tears: readonly Box[];
  /** The space of the badges and the texts. */
  readonly taken: readonly Box[];
}

export const BADGE_PX = 17;
const ROW_PX = 17;
/** The space for the torn line between two sides in the list. */
export const DIVIDER_PX = 12;
const LIST_WIDTHS_PX = [170, 110, 70, 52, 36, 20];
/** A narrower list has a short heading and no commas. */
const FULL_LIST_PX = 70;

export const letterOf = (side: number): string => String.fromCodePoint(65 + side);

/** The stage outside the ring. Whatever is placed there is added to `taken`. */
interface Margin {
  readonly dial: Dial;
  readonly layout: Layout;
  readonly taken: Box[];
}

/** Only members connect the sides of a partition. Like a client, a spare belongs to the side that it reaches. */
export function partitionRing(
  ring: RingLayout,
  seats: Seating,
  links: World['links'],
  strings: Strings,
): RingPartition {
  const { dial } = ring;
  const servers = seats.filter(({ isMember }) => isMember).map(({ node }) => node);
  const isDrawn = (id: NodeId): boolean => !seats.some(({ node, isOffstage }) => node === id && isOffstage);
  const guests = Object.keys(ring.layout.places).filter((id) => !servers.includes(id) && isDrawn(id));
  const sides = sidesOf({ servers, clients: guests, resource: null }, links);
  const none = { layout: ring.layout, sides, islands: [], badges: [], labels: [], list: [], tears: [], taken: [] };
  if (sides.length < 2) return none;
  const layout = { ...(tornLayout(ring, sides, guests) ?? ring.layout), hasHint: false };
  const { tear, places } = layout;
  const tears = tear === undefined ? [] : boxesOf(tear);
  const fixed = [...tears, ...guests.flatMap((id) => outlineOf(places[id]!, 0, layout.tagWidth))];
  const margin = { dial, layout, taken: [...fixed] };
  const reachedBy = (id: NodeId): readonly string[] =>
    sides.flatMap((side, i) =>
      side.some((one) => servers.includes(one) && !isCut(links, id, one)) ? [letterOf(i)] : [],
    );
  const areLettersCited = sides.length > 2 && guests.some((id) => reachedBy(id).length > 1);
  const hasLetters = !tear && (areLettersCited || sides.filter((side) => side.length > 1).length > 1);
  const badges = hasLetters ? sides.flatMap((side, i) => side.map((id) => placeBadge(margin, places[id]!, i))) : [];
  // Clients choose before spare servers.
  const notes = guests.toReversed().flatMap((id) => {
    const reached = reachedBy(id);
    if (reached.length < 2) return [];
    return placeNote(margin, places[id]!, sides.length === 2 ? strings.reachesBoth(id) : strings.reaches(id, reached));
  });
  const membersOf = (side: readonly NodeId[]) => side.filter((id) => servers.includes(id));
  if (tear !== undefined) {
    const counts = sides.map((side) => strings.servers(membersOf(side).length, servers.length));
    const labels = [...notes, ...placeCounts(margin, tear, counts)];
    return { ...none, layout, tears, labels, taken: margin.taken.slice(fixed.length) };
  }
  const { list, keys } = hasLetters ? placeList(margin, sides, strings) : { list: [], keys: [] };
  // A torn edge means "isolated", so only a node that is alone gets one.
  const islands = sides.flatMap((side) => (side.length === 1 ? [{ places: [places[side[0]!]!], bridges: [] }] : []));
  return {
    ...none,
    layout,
    islands,
    list,
    badges: [...badges, ...keys],
    labels: notes,
    taken: margin.taken.slice(fixed.length),
  };
}

function isVacant({ dial, layout, taken }: Margin, box: Box): boolean {
  const area = { ...areaOf(layout), left: 4, right: layout.width - 4 };
  return distanceTo(box, dial.centre) > dial.walkRadius + dial.numberRadius && isFree(box, taken, area);
}

/** A member's badge is inside the ring, but to one side of its messages. */
function placeBadge({ dial, layout, taken }: Margin, place: Place, side: number): Badge {
  const inwards = Math.atan2(dial.centre.y - place.y, dial.centre.x - place.x);
  const others = layout.servers.filter((other) => distance(other, place) > 0);
  const points = [0.75, -0.75, 0.4, -0.4, 0].map((turn) => {
    const direction =
      distance(place, dial.centre) > dial.walkRadius
        ? { x: Math.sign(dial.centre.x - place.x), y: 0 }
        : { x: Math.cos(inwards + turn), y: Math.sin(inwards + turn) };
    return shifted(place, direction, border(place, direction) + BADGE_PX / 2);
  });
  const isClear = (at: Point): boolean =>
    taken.every((box) => distanceTo(box, at) > BADGE_PX / 2) &&
    others.every((other) => distance(other, at) > other.halfWidth + 1.4 * BADGE_PX);
  const point = points.find(isClear) ?? points.at(-1)!;
  taken.push(boxAround(point, BADGE_PX / 2));
  return { ...point, side, place };
}

/** A note goes above or below its node, on two lines if one does not fit. */
function placeNote(margin: Margin, place: Place, note: string): readonly Text[] {
  const { width, type } = margin.layout;
  const { top, bottom } = bodyOf(place);
  const pitch = type.small + 2;
  for (const lines of [[note], wrap(note, (line) => textWidth(line, type.small) < 6.5 * type.small)]) {
    const size = { width: Math.max(...lines.map((line) => textWidth(line, type.small))), height: lines.length * pitch };
    const xs = [0, -0.5, 0.5].map((aside) =>
      Math.max(4 + size.width / 2, Math.min(width - 4 - size.width / 2, place.x + aside * size.width)),
    );
    const box = [3, 10, 18, 28]
      .flatMap((gap) => [bottom + gap + size.height / 2, top - gap - size.height / 2])
      .flatMap((y) => xs.map((x) => boxAt({ x, y }, size)))
      .find((one) => isVacant(margin, one));
    if (box === undefined) continue;
    margin.taken.push(box);
    return lines.map((line, i) =>
      textAt({ x: box.left + size.width / 2, y: box.top + (i + 0.5) * pitch }, line, type.small),
    );
  }
  return [];
}

/** The sizes of the sides are as near to the tear as they can be, and face each other if there is room. */
function placeCounts(margin: Margin, tear: Tear, counts: readonly string[]): readonly Text[] {
  const right = rightOf(...tear.line);
  const size = margin.layout.type.small + 1;
  const points = pointsOf(tear).toSorted((a, b) => Math.round(a.x - b.x) || b.y - a.y);
  const fits = ({ box }: Text, side: number): boolean =>
    sideOf(tear, box) === side && isVacant(margin, { ...box, left: box.left - 8, right: box.right + 8 });
  const pairs = series(tear.reach + 12, 260, 10).flatMap((gap) =>
    points.map((point) =>
      counts.map((count, side) => textAt(shifted(point, right, side === 0 ? -gap : gap), count, size)),
    ),
  );
  const texts =
    pairs.find((pair) => pair.every(fits)) ??
    counts.flatMap((_, side) => pairs.find((pair) => fits(pair[side]!, side))?.[side] ?? []);
  margin.taken.push(...texts.map(({ box }) => box));
  return texts;
}

/** The list goes to the left edge if there is room, and is wrapped until it fits. */
function placeList(margin: Margin, sides: Groups, strings: Strings): { list: readonly Text[]; keys: readonly Badge[] } {
  const fontSize = margin.layout.type.small + 1;
  for (const most of LIST_WIDTHS_PX) {
    const isFull = most >= FULL_LIST_PX;
    const linesOf = (text: string, width: number) => wrap(text, (line) => textWidth(line, fontSize) <= width);
    const rows = [
      ...linesOf(isFull ? strings.heading : strings.shortHeading, most + ROW_PX).map((text) => ({
        text,
        indent: 0,
        side: -1,
        drop: 0,
      })),
      ...sides.flatMap((nodes, side) =>
        linesOf(nodes.join(isFull ? ', ' : ' '), most).map((text, i) => ({
          text,
          indent: BADGE_PX + 5,
          side: i === 0 ? side : -1,
          drop: 4 + side * DIVIDER_PX,
        })),
      ),
    ];
    const width = Math.max(...rows.map(({ text, indent }) => indent + textWidth(text, fontSize)));
    const box = alongEdges(margin.layout, { width, height: rows.length * ROW_PX + rows.at(-1)!.drop }).find((one) =>
      isVacant(margin, one),
    );
    if (box === undefined) continue;
    margin.taken.push(box);
    const yOf = (row: number): number => box.top + (row + 0.5) * ROW_PX + rows[row]!.drop;
    return {
      list: rows.map(({ text, indent }, row) =>
        textAt({ x: box.left + indent + textWidth(text, fontSize) / 2, y: yOf(row) }, text, fontSize),
      ),
      keys: rows.flatMap(({ side }, row) => (side === -1 ? [] : [{ x: box.left + BADGE_PX / 2, y: yOf(row), side }])),
    };
  }
  return { list: [], keys: [] };
}

function alongEdges({ width, top, bottom }: Layout, size: Size): readonly Box[] {
  return [20, 6, width - size.width - 6].flatMap((left) =>
    series(top + 4, bottom, 8).map((y) => ({ left, right: left + size.width, top: y, bottom: y + size.height })),
  );
}
