/** Places what is drawn on a ring besides its servers: tokens, keys with their labels, and the walk to the replicas. */
import { boxAround, overlap, type Box, type Point } from '#base/geometry.ts';
import type { RingKey, RingPanel } from '#model/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { RingChange, RingWalk, ServerRing, WalkStop } from '#model/server-ring.ts';
import { shoreOf, type Island } from '#ui/run/stage/ground/islands.ts';
import { cutToWidth, textWidth } from '#base/text-width.ts';
import { apart, clockwise, pointAt, type Dial, type Seat } from './dial.ts';

/** With more than these, tokens get no discs, and keys no names. */
const MOST_DISCS = 12;
const MOST_NAMED_KEYS = 24;

export interface RingFigure extends Pick<RingPanel, 'arcs' | 'keys'>, Pick<ServerRing, 'seats' | 'walk' | 'change'> {
  /** Messages are crossing the middle of the ring. */
  readonly hidesCount?: boolean;
}

export interface Text extends Point {
  readonly text: string;
  readonly size: number;
  readonly box: Box;
}

export interface KeyMark extends Point {
  readonly key: RingKey;
  readonly isMoving: boolean;
  /** Null if there is no room for it. */
  readonly label: Text | null;
}

export interface WalkMarks {
  readonly from: number;
  readonly dot: Point;
  readonly label: Text;
  /** `along` is the distance from the key, in turns. `token` is set unless the number is beside the server's seat. */
  readonly stops: readonly (Point & {
    readonly stop: WalkStop;
    readonly along: number;
    readonly token: Point | null;
  })[];
}

export interface RingMarks {
  /** The tokens at which no server is drawn. */
  readonly tokens: readonly (Point & { readonly node: NodeId })[];
  /** The room that those tokens take. */
  readonly names: readonly Box[];
  /** The members that are not drawn at their tokens. */
  readonly displaced: readonly Seat[];
  readonly keys: readonly KeyMark[];
  readonly walk: WalkMarks | null;
  /** The lines in the middle of the ring. */
  readonly middle: readonly Text[];
  /** The space that other labels should leave free. */
  readonly taken: readonly Box[];
}

const DOT_PX = 5;
/** The radius of a token's disc that shows its server's name. */
const DISC_PX = 10;
/** A mark that makes way for a server leaves room for the edge of its island. */
const CLEARANCE_PX = 20;
const WORD_GAP_PX = 5;
const MAX_LABEL_PX = 80;
/** On a narrow stage or a small ring, only a few keys have room for labels. */
const NARROW_PX = 480;
const SMALL_RADIUS_PX = 100;
const FEW_KEYS = 6;
/** The caption in the middle is wrapped if it is wider than this many radii. */
const CAPTION_SHARE = 1.4;

export function marksOf(
  dial: Dial,
  { seats, keys, walk, change, hidesCount }: RingFigure,
  islands: readonly Island[] = [],
): RingMarks {
  const members = dial.seats.filter((_, index) => seats[index]!.isMember);
  const further = seats.flatMap(({ node, tokens: all, isMember }, index) =>
    all.filter((at) => isMember && at !== dial.seats[index]!.token).map((at) => ({ node, at })),
  );
  const hasDiscs = further.length <= MOST_DISCS;
  const placeToken = (at: number): Point =>
    hasDiscs ? clearOfSeats(dial, members, at) : pointAt(dial, at, dial.radius);
  const tokens = hasDiscs ? further.map(({ node, at }) => ({ node, ...placeToken(at) })) : [];
  const middle = change === null || walk !== null || hidesCount || keys.length === 0 ? [] : middleOf(dial, change);
  const walkMarks = walk && walkOf(dial, members, walk, placeToken);
  const taken = [
    ...middle.map(({ box }) => box),
    ...(walkMarks === null
      ? []
      : [walkMarks.label.box, ...walkMarks.stops.map((at) => boxAround(at, dial.numberRadius))]),
  ];
  const moving = new Set(change?.keys);
  const dots = keys.map((key) => ({ key, isMoving: moving.has(key.label), ...pointAt(dial, key.at, dial.radius) }));
  const mostNamed = dial.width < NARROW_PX || dial.radius < SMALL_RADIUS_PX ? FEW_KEYS : MOST_NAMED_KEYS;
  const labels = new Map<RingKey, Text>();
  for (const { key } of dots.toSorted((a, b) => Number(b.isMoving) - Number(a.isMoving) || a.key.at - b.key.at)) {
    if (key.label === walk?.key || keys.length > mostNamed) continue;
    const label = labelsAt(dial, key, dial.radius, islands.length > 0).find(
      ({ box }) =>
        taken.every((other) => overlap(box, other) === 0) &&
        members.every((seat) => distanceTo(box, seat) > dial.seatRadius + 1) &&
        dots.every((dot) => distanceTo(box, dot) > DOT_PX) &&
        islands.every((island) => isOffshore(box, island)),
    );
    if (label === undefined) continue;
    labels.set(key, label);
    taken.push({ ...label.box, left: label.box.left - WORD_GAP_PX, right: label.box.right + WORD_GAP_PX });
  }
  return {
    tokens,
    names: tokens.map((token) => boxAround(token, DISC_PX)),
    displaced: members.filter(({ token, turn }) => hasDiscs && 2 * Math.PI * dial.radius * apart(token, turn) > 2),
    keys: dots.map((dot) => ({ ...dot, label: labels.get(dot.key) ?? null })),
    walk: walkMarks,
    middle,
    taken,
  };
}

function isOffshore(box: Box, { places, bridges }: Island): boolean {
  return (
    places.every((place) => distanceTo(box, place) > place.halfHeight + shoreOf(place) + 1) &&
    bridges.every(({ points, halfWidth }) => points.every((point) => distanceTo(box, point) > halfWidth + 2))
  );
}

/** A position on the ring, or just inside it if a server would hide part of a token's disc. */
function clearOfSeats(dial: Dial, members: readonly Seat[], turn: number): Point {
  const isHidden = (radius: number, margin: number) => {
    const { x, y } = pointAt(dial, turn, radius);
    return members.some((seat) => Math.hypot(seat.x - x, seat.y - y) < dial.seatRadius + margin);
  };
  let { radius } = dial;
  if (isHidden(radius, DISC_PX)) radius -= CLEARANCE_PX;
  while (radius < dial.radius && (isHidden(radius + CLEARANCE_PX, 1) || isHidden(radius, DISC_PX))) radius -= 2;
  return pointAt(dial, turn, radius);
}

export function distanceTo({ left, top, right, bottom }: Box, { x, y }: Point): number {
  return Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));
}

function textAt({ x, y }: Point, text: string, size: number): Text {
  const [across, down] = [textWidth(text, size) / 2, size * 0.55];
  return { x, y, text, size, box: { left: x - across, right: x + across, top: y - down, bottom: y + down } };
}

/** How far a text reaches from its centre in the direction of the ring's centre. */
function reachOf(text: string, size: number, turn: number): number {
  const angle = 2 * Math.PI * turn;
  return (Math.abs(Math.sin(angle)) * textWidth(text, size)) / 2 + Math.abs(Math.cos(angle)) * size * 0.55;
}

/** The possible places for a key's label inside the ring, nearest first. Islands may push it further away. */
function labelsAt(dial: Dial, { label, at }: RingKey, radius: number, hasIslands = false): readonly Text[] {
  const size = dial.isCompact ? 12 : 14;
  const text = cutToWidth(label, size, MAX_LABEL_PX);
  const nearest = radius - reachOf(text, size, at) - (dial.isCompact ? 9 : 13);
  const placesAt = (depths: readonly number[], asides: readonly number[]): readonly Text[] =>
    depths.flatMap((further) =>
      asides.map((aside) => textAt(pointAt(dial, at + aside / (2 * Math.PI * radius), nearest - further), text, size)),
    );
  const near = placesAt([0, 5, 10, 16, 22, 30], [0, 4, -4, 8, -8]);
  return hasIslands ? [...near, ...placesAt([0, 10, 20, 30, 40, 50], [0, 8, -8, 16, -16, 24, -24, 34, -34])] : near;
}

/** A label that no server covers, for a key that has none until it is pointed at. */
export function spareLabelOf(dial: Dial, key: RingKey): Text {
  return labelsAt(dial, key, dial.radius - dial.seatRadius + DOT_PX)[0]!;
}

function middleOf({ centre: { x, y }, radius }: Dial, { count, caption }: RingChange): readonly Text[] {
  const [large, small] = [Math.round(radius * 0.19), Math.max(12, Math.round(radius * 0.08))];
  const space = caption.indexOf(' ', caption.length / 3);
  const isWrapped = space > 0 && textWidth(caption, small) > radius * CAPTION_SHARE;
  const lines = isWrapped ? [caption.slice(0, space), caption.slice(space + 1)] : [caption];
  return [
    textAt({ x, y: y - large * 0.35 }, count, large),
    ...lines.map((text, line) => textAt({ x, y: y + large * 0.3 + small * (0.6 + 1.15 * line) }, text, small)),
  ];
}

function walkOf(
  dial: Dial,
  members: readonly Seat[],
  { key, at, stops }: RingWalk,
  placeToken: (at: number) => Point,
): WalkMarks {
  const { walkRadius, numberRadius, width } = dial;
  const turnsOf = (px: number) => px / (2 * Math.PI * walkRadius);
  let least = 0;
  const placed = stops.map((stop) => {
    const along = Math.max(least, clockwise(at, stop.at));
    least = along + turnsOf(2 * numberRadius + 2);
    const isAtSeat = members.some(
      ({ node, turn }) => node === stop.node && apart(turn, at + along) < turnsOf(numberRadius),
    );
    const token = isAtSeat ? null : placeToken(stop.at);
    return { stop, along, token, ...pointAt(dial, at + along, walkRadius) };
  });
  const size = dial.isCompact ? 15 : 20;
  const text = cutToWidth(key, size, MAX_LABEL_PX);
  // The label comes just before the start of the walk, clear of the first number.
  const behind = reachOf(text, size, at + 0.25) + Math.max(5, numberRadius + 2 - (placed[0]?.along ?? 1) / turnsOf(1));
  const turn = at - turnsOf(behind);
  const { x, y } = pointAt(dial, turn, walkRadius + Math.max(0, reachOf(text, size, turn) - numberRadius));
  const half = textWidth(text, size) / 2;
  const outside = textAt({ x: Math.max(half, Math.min(width - half, x)), y }, text, size);
  const label = dial.title && overlap(outside.box, dial.title) > 0 ? labelInside(dial, members, at, outside) : outside;
  return { from: at, dot: pointAt(dial, at, dial.radius), label, stops: placed };
}

/** Moves a key's label inside the ring, as close to its position as the servers allow. */
function labelInside(dial: Dial, members: readonly Seat[], turn: number, { text, size }: Text): Text {
  for (let radius = dial.radius - reachOf(text, size, turn) - 2 * DOT_PX; ; radius -= 2) {
    const label = textAt(pointAt(dial, turn, radius), text, size);
    if (radius <= 0 || members.every((seat) => distanceTo(label.box, seat) > dial.seatRadius + 1)) return label;
  }
}
