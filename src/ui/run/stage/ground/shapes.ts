/** The ways to place one side's nodes on its ground. Each shape offers several candidates, in order of preference. */
import type { Box, Point, Size } from '#base/geometry.ts';
import type { StageView } from '#model/stage-view.ts';
import type { NodeId } from '#model/protocol.ts';
import { tagReachOf } from '#ui/run/stage/geometry/free-space.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import type { Cast } from './sides.ts';

export type Shape = NonNullable<StageView['shape']> | 'circle';

/** The sizes of the nodes. `slot` is the space to reserve for each server's values. */
export interface Marks {
  readonly radius: number;
  readonly crown: number;
  readonly card: Size;
  readonly slot: Size | null;
  /** Widens a ring, to make room for larger labels between its servers. */
  readonly spread: number;
}

/** The nodes on one ground. */
export interface Party extends Cast {
  /** The side of the ground that faces the edge of the stage, where the clients go. */
  readonly outer: 'left' | 'right' | 'both';
  /** The nodes of the whole run. */
  readonly cast: Cast;
  /** The server that is above the others. */
  readonly hub: NodeId | undefined;
}

export type Candidate = readonly Place[];

export const SHAPES: Record<Shape, (ground: Box, party: Party, marks: Marks) => readonly Candidate[]> = {
  circle: circles,
  star: stars,
  chain: chains,
  rows: (ground, party, marks) => [inRows(ground, party, marks)],
};

const GAP = 6;
/** A ring of a few small servers keeps away from the stage's edges, so that their tags are as wide as with this radius. */
const TAGGED = { radius: 30, servers: 5 } as const;
/** The width that is kept free for the tag of a server at the edge of a torn ground. */
const TAG_WIDTH = 96;

const server = (id: NodeId, point: Point, { radius }: Marks): Place => ({
  id,
  ...point,
  shape: 'circle',
  halfWidth: radius,
  halfHeight: radius,
});

export const card = (id: NodeId, point: Point, { width, height }: Size): Place => ({
  id,
  ...point,
  shape: 'box',
  halfWidth: width / 2,
  halfHeight: height / 2,
});

const widthOf = ({ left, right }: Box): number => right - left;
const middleOf = ({ left, right }: Box): number => (left + right) / 2;

/** Evenly spaced positions around a centre, at most `pitch` apart and within `span`. */
function spaced(count: number, centre: number, span: number, pitch: number): readonly number[] {
  const step = Math.min(pitch, Math.max(0, span) / Math.max(1, count - 1));
  return Array.from({ length: count }, (_, i) => centre + (i - (count - 1) / 2) * step);
}

/** Clients and the resource in rows across the top of a ground. Returns the rest of the ground too. */
function cardsAbove(ground: Box, ids: readonly NodeId[], size: Size): readonly [Candidate, Box] {
  const width = Math.min(size.width, widthOf(ground));
  const perRow = Math.max(1, Math.floor((widthOf(ground) + GAP) / (width + GAP)));
  const places = ids.map((id, i) => {
    const row = Math.floor(i / perRow);
    const count = Math.min(perRow, ids.length - row * perRow);
    const x = spaced(count, middleOf(ground), widthOf(ground) - width, 2.4 * width)[i % perRow]!;
    return card(id, { x, y: ground.top + size.height / 2 + row * (size.height + GAP) }, { ...size, width });
  });
  const rows = Math.ceil(ids.length / perRow);
  return [places, { ...ground, top: ground.top + rows * (size.height + GAP) + (rows > 0 ? size.height / 4 : 0) }];
}

function circles(ground: Box, { servers, clients, resource, outer }: Party, marks: Marks): readonly Candidate[] {
  const guests = resource === null ? clients : [...clients, resource];
  const [band, belowBand] = cardsAbove(ground, guests, marks.card);
  const column = marks.card.width + marks.radius / 2;
  const margin =
    outer === 'both' && marks.slot === null && servers.length <= TAGGED.servers
      ? Math.max(0, TAGGED.radius - marks.radius)
      : 0;
  const inset = (area: Box): Box => ({
    ...area,
    left: Math.max(area.left, ground.left + margin),
    right: Math.min(area.right, ground.right - margin),
  });
  const besides = (outer === 'both' ? (['both', 'left'] as const) : [outer]).map((side) => ({
    side,
    area: {
      ...ground,
      left: ground.left + (side === 'right' ? 0 : column),
      right: ground.right - (side === 'left' ? 0 : column),
    },
  }));
  if (servers.length === 0)
    return [band.map((one) => ({ ...one, y: one.y + Math.max(0, ground.bottom - belowBand.top) / 2 }))];
  return (marks.slot === null ? [false] : [true, false]).flatMap((hasSlotsBelow) => {
    const ring = (area: Box): Candidate => onEllipse(inset(area), servers, marks, hasSlotsBelow);
    const whole = ring(ground);
    if (guests.length === 0) return [whole];
    return [
      ...(guests.length > 4 ? [] : [[...whole, ...inCorners(ground, guests, outer, whole, marks)]]),
      ...besides.map(({ side, area }) => [...ring(area), ...inColumns(ground, guests, side, ring(area), marks)]),
      [...ring(belowBand), ...band],
    ];
  });
}

/** The centres of a card on the left and on the right of a ring, at most `reach` from its outermost servers. */
function flanksOf(ground: Box, ring: Candidate, { card: size }: Marks, reach: number): readonly [number, number] {
  const xs = ring.map(({ x }) => x);
  const half = size.width / 2;
  const least = Math.min(280, 2.2 * size.width);
  return [
    Math.max(ground.left + half, Math.min(Math.min(...xs) - reach, middleOf(ground) - least)),
    Math.min(ground.right - half, Math.max(Math.max(...xs) + reach, middleOf(ground) + least)),
  ];
}

function inCorners(ground: Box, ids: readonly NodeId[], outer: Party['outer'], ring: Candidate, marks: Marks) {
  const xs = flanksOf(ground, ring, marks, marks.radius / 2);
  const margin = marks.card.height / 2 + Math.max(0, marks.radius - 34);
  return ids.map((id, i) => {
    // On a torn ground, the corners away from the tear come first.
    const [isRight, isLow] = outer === 'both' ? [i % 2 === 1, i > 1] : [(outer === 'right') !== i > 1, i % 2 === 1];
    return card(id, { x: xs[Number(isRight)]!, y: isLow ? ground.bottom - margin : ground.top + margin }, marks.card);
  });
}

function inColumns(ground: Box, ids: readonly NodeId[], side: Party['outer'], ring: Candidate, marks: Marks) {
  const { card: size, radius, slot } = marks;
  const xs = flanksOf(ground, ring, marks, radius + size.width + (slot?.width ?? 0));
  const columns = side === 'both' ? [0, 1].map((own) => ids.filter((_, i) => i % 2 === own)) : [ids];
  return columns.flatMap((column, i) => {
    const span = ground.bottom - ground.top - size.height;
    const ys = spaced(column.length, (ground.top + ground.bottom) / 2, span, 2.5 * size.height);
    return column.map((id, j) => card(id, { x: xs[side === 'right' ? 1 : i]!, y: ys[j]! }, size));
  });
}

/** Clockwise from the top. Two servers are side by side on a wide ground, and otherwise one above the other. */
function onEllipse(area: Box, ids: readonly NodeId[], marks: Marks, hasSlotsBelow: boolean): Candidate {
  const { radius, crown, slot } = marks;
  const { length } = ids;
  const beside =
    slot === null ? radius + 10 : hasSlotsBelow ? Math.max(radius + 8, slot.width / 2) : radius + slot.width + 16;
  const top = area.top + crown + radius;
  const bottom = area.bottom - radius - tagReachOf(radius) - (hasSlotsBelow ? slot!.height + 4 : 0);
  const room = { width: Math.max(0, widthOf(area) - 2 * beside), height: Math.max(0, bottom - top) };
  const width = Math.min(
    room.width,
    marks.spread * Math.max((length > 3 ? 1.55 : 1.25) * room.height, 200 + 50 * length),
  );
  const height = Math.min(room.height, length === 2 ? 300 : Math.max(1.25 * width, 45 * length));
  const turn = length === 2 && room.width > 1.5 * room.height ? -Math.PI / 2 : 0;
  const angles = ids.map((_, i) => turn - Math.PI / 2 + (2 * Math.PI * i) / length);
  const [xs, ys] = [stretched(angles.map(Math.cos)), stretched(angles.map(Math.sin))];
  return ids.map((id, i) =>
    server(id, { x: middleOf(area) + xs[i]! * width, y: (top + bottom) / 2 + ys[i]! * height }, marks),
  );
}

/**
 * Variants of the candidates in which the servers stay as near to their `earlier` places as the ground allows. They
 * may use the whole ground, or else the width that a candidate leaves them beside its clients.
 */
export function nearEarlierPlaces(
  earlier: { readonly [id: NodeId]: Point },
  candidates: readonly Candidate[],
  ground: Box,
  { radius, crown, slot }: Marks,
): readonly Candidate[] {
  const beside = Math.max(1.35 * radius, TAG_WIDTH / 2, (slot?.width ?? 0) / 2);
  const [top, bottom] = [ground.top + crown + radius, ground.bottom - radius - tagReachOf(radius)];
  const variants = [true, false].flatMap((usesWholeGround) =>
    candidates.map((candidate) => {
      const ring = candidate.filter(({ shape }) => shape === 'circle');
      const [own, before] = [ring.map(({ x }) => x), ring.map(({ id }) => earlier[id]!)];
      const [left, right] = usesWholeGround
        ? [ground.left + beside, ground.right - beside]
        : [Math.min(...own), Math.max(...own)];
      const xs = movedInto(
        before.map(({ x }) => x),
        left,
        right,
      );
      const ys = movedInto(
        before.map(({ y }) => y),
        top,
        bottom,
      );
      return [...ring.map((place, i) => ({ ...place, x: xs[i]!, y: ys[i]! })), ...candidate.slice(ring.length)];
    }),
  );
  return variants.filter((places) => places.every((one) => one.shape === 'circle' || hasRoomForMessages(one, places)));
}

/** Whether a card is at least one radius away from every server. */
function hasRoomForMessages({ x, y, halfWidth, halfHeight }: Place, places: Candidate): boolean {
  const gapTo = (other: Place): number =>
    Math.max(Math.abs(other.x - x) - halfWidth, Math.abs(other.y - y) - halfHeight);
  return places.every((other) => other.shape === 'box' || gapTo(other) >= 2 * other.halfWidth);
}

/** Moves values into a range by as little as possible, and brings them closer together only if they do not fit. */
function movedInto(values: readonly number[], from: number, to: number): readonly number[] {
  const [min, max] = [Math.min(...values), Math.max(...values)];
  const span = Math.max(0, Math.min(max - min, to - from));
  const middle = Math.max(from + span / 2, Math.min(to - span / 2, (min + max) / 2));
  return stretched(values).map((share) => middle + share * span);
}

/** Scales values to the range from -0.5 to 0.5, or to 0 if they are all equal. */
function stretched(values: readonly number[]): readonly number[] {
  const [min, max] = [Math.min(...values), Math.max(...values)];
  return values.map((value) => (max - min < 1e-6 ? 0 : (value - min) / (max - min) - 0.5));
}

/** The hub is at the top with the clients beside it, and the others are in a row below. */
function stars(ground: Box, { servers, clients, outer, hub }: Party, marks: Marks): readonly Candidate[] {
  const { radius, crown, card: size, slot } = marks;
  const star = (area: Box, hubX = middleOf(area)): Candidate => {
    const row = servers.filter((id) => id !== hub);
    const xs = spaced(row.length, middleOf(area), widthOf(area) - Math.max(2 * radius + 16, slot?.width ?? 0), 300);
    const y = area.bottom - (slot?.height ?? 0) - 4 - tagReachOf(radius) - radius;
    const above = { x: hubX, y: area.top + radius + Math.max(2, crown, radius - 34) };
    return servers.map((id) => server(id, row.includes(id) ? { x: xs[row.indexOf(id)]!, y } : above, marks));
  };
  const [left, right] = flanksOf(ground, [card('', { x: middleOf(ground), y: 0 }, size)], marks, 0);
  const top = ground.top + size.height / 2 + Math.max(0, 2 * radius - 68);
  const stacked = clients.map((id, i) =>
    card(id, { x: outer === 'right' ? right : left, y: top + i * (size.height + GAP) }, size),
  );
  const flanking = clients.map((id, i) =>
    card(id, { x: i % 2 === 0 ? left : right, y: top + (i >> 1) * (size.height + GAP) }, size),
  );
  const [band, belowBand] = cardsAbove(ground, clients, size);
  const inner = outer === 'right' ? ground.left + radius + 8 : ground.right - radius - 8;
  return [
    [...star(ground), ...stacked],
    [...star(ground), ...flanking],
    [...star(ground, inner), ...stacked],
    [...star(belowBand), ...band],
  ];
}

/** A star whose clients are above both ends of the row. Without a hub, the row moves up towards the middle. */
function chains(ground: Box, party: Party, marks: Marks): readonly Candidate[] {
  const raised = { ...ground, bottom: ground.bottom - (ground.bottom - ground.top) / 5 };
  return (party.hub === undefined ? [raised, ground] : [ground]).flatMap((area) => {
    const [stacked, flanking, ...others] = stars(area, party, marks);
    return [flanking!, stacked!, ...others];
  });
}

/** The heights of the rows of servers, clients and the resource. */
export function rowsOf({ top, bottom }: Box, { resource }: Cast, { radius, crown, card: size }: Marks) {
  const servers = top + crown + radius;
  const last = bottom - size.height / 2;
  const first = servers + radius + tagReachOf(radius) + size.height / 2;
  const clients =
    resource === null
      ? first + 0.85 * (last - first)
      : Math.min(first + 0.56 * (last - first), last - size.height - GAP);
  return { servers, clients, resource: last };
}

/** Where there is room, clients in a row keep this far from the sides of their ground. */
const CARD_MARGIN = 14;

function inRows(ground: Box, { servers, clients, resource, cast }: Party, marks: Marks): Candidate {
  const ys = rowsOf(ground, cast, marks);
  const [middle, whole] = [middleOf(ground), widthOf(ground)];
  const width = Math.min(marks.card.width, (whole + GAP) / Math.max(1, clients.length) - GAP);
  const xs = spaced(
    servers.length,
    middle,
    whole - Math.max(2 * marks.radius + 8, Math.min(96, whole / servers.length)),
    Math.min(240, 640 / (servers.length - 1)),
  );
  // Far apart, the clients leave room for the labels of their messages to the resource.
  const spare = Math.max(0, whole - clients.length * (width + GAP));
  const clientXs = spaced(clients.length, middle, whole - width - 2 * Math.min(CARD_MARGIN, spare / 4), 640);
  const wide = { ...marks.card, width: Math.min(marks.card.width, whole) };
  return [
    ...servers.map((id, i) => server(id, { x: xs[i]!, y: ys.servers }, marks)),
    ...clients.map((id, i) => card(id, { x: clientXs[i]!, y: ys.clients }, { ...marks.card, width })),
    ...(resource === null ? [] : [card(resource, { x: middle, y: ys.resource }, wide)]),
  ];
}
