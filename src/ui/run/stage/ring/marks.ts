/** Places what is drawn on a ring besides its servers: tokens, keys with their labels, and the walk to the replicas. */
import { boxAround, overlap, type Box, type Line, type Point } from '#base/geometry.ts';
import type { RingKey, RingPanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { RingChange, ServerRing } from '#model/panels/server-ring.ts';
import { boxAt, tagReachOf } from '#ui/run/stage/geometry/free-space.ts';
import { distance } from '#ui/run/stage/geometry/route.ts';
import { shoreOf } from '#ui/run/stage/ground/islands.ts';
import { cutToWidth, textWidth } from '#base/text-width.ts';
import { apart, pointAt, type Dial, type Seat } from './dial.ts';
import type { RingPartition } from './partition.ts';
import { distanceTo, MAX_LABEL_PX, reachOf, textAt, type Text } from './text.ts';
import { walkOf, type WalkMarks } from './walk-marks.ts';

/** With more tokens than this, their ticks are fine, and servers may cover them. */
const MOST_BOLD_TICKS = 30;
const MOST_NAMED_KEYS = 24;

export interface RingFigure extends Pick<RingPanel, 'arcs' | 'keys'>, Pick<ServerRing, 'seats' | 'walk' | 'change'> {
  /** Messages are crossing the middle of the ring. */
  readonly hidesCount?: boolean;
  /** The tags on the servers, which the walk's numbers avoid. */
  readonly tags?: readonly Box[];
}

export interface KeyMark extends Point {
  readonly key: RingKey;
  readonly isMoving: boolean;
  /** Null if there is no room for it. */
  readonly label: Text | null;
}

interface Tick {
  readonly node: NodeId;
  readonly at: number;
  readonly line: Line;
  readonly isBold: boolean;
}

export interface RingMarks {
  /** The tokens at which no server is drawn. */
  readonly ticks: readonly Tick[];
  readonly keys: readonly KeyMark[];
  readonly walk: WalkMarks | null;
  /** The lines in the middle of the ring. */
  readonly middle: readonly Text[];
  /** The space that other labels should leave free. */
  readonly taken: readonly Box[];
}

const TAG = { fontSize: 11, padding: 11 } as const;
const DOT_PX = 5;
const WORD_GAP_PX = 5;
/** On a narrow stage or a small ring, only a few keys have room for labels. */
const NARROW_PX = 480;
const SMALL_RADIUS_PX = 100;
const FEW_KEYS = 6;
/** The caption in the middle is wrapped if it is wider than this many radii. */
const CAPTION_SHARE = 1.4;

/** The space that a tag takes at the bottom of a server. */
export function tagBox({ seats, seatRadius }: Dial, node: NodeId, text: string): Box {
  const { x, y } = seats.find((seat) => seat.node === node)!;
  const width = textWidth(text, TAG.fontSize) + TAG.padding;
  return boxAt({ x, y: y + seatRadius }, { width, height: 2 * tagReachOf(seatRadius) });
}

export function marksOf(
  dial: Dial,
  { seats, keys, walk, change, hidesCount, tags = [] }: RingFigure,
  partition?: RingPartition,
): RingMarks {
  const members = dial.seats.filter((_, index) => seats[index]!.isMember);
  const ticks = ticksOf(dial, members, { seats, walk });
  const obstacles = [...(partition?.taken ?? []), ...tags];
  const marked = partition?.badges[0]?.place ?? partition?.islands[0]?.places[0];
  const clearance = marked ? shoreOf(marked) : 1;
  const middle = change === null || walk !== null || hidesCount || keys.length === 0 ? [] : middleOf(dial, change);
  const walkMarks = walk && walkOf(dial, members, walk, ticks.length > 0, obstacles, tags);
  const taken = [
    ...middle.map(({ box }) => box),
    ...(walkMarks === null
      ? []
      : [walkMarks.label.box, boxAround(walkMarks.dot, DOT_PX), ...walkMarks.stops.map(({ box }) => box)]),
  ];
  const moving = new Set(change?.keys);
  const dots = keys.map((key) => ({ key, isMoving: moving.has(key.label), ...pointAt(dial, key.at, dial.radius) }));
  const mostNamed = dial.width < NARROW_PX || dial.radius < SMALL_RADIUS_PX ? FEW_KEYS : MOST_NAMED_KEYS;
  const labels = new Map<RingKey, Text>();
  for (const { key } of dots.toSorted((a, b) => Number(b.isMoving) - Number(a.isMoving) || a.key.at - b.key.at)) {
    if (key.label === walk?.key || keys.length > mostNamed) continue;
    const label = labelsAt(dial, key, dial.radius, clearance > 1).find(
      ({ box }) =>
        taken.every((other) => overlap(box, other) === 0) &&
        members.every((seat) => distanceTo(box, seat) > dial.seatRadius + clearance) &&
        dots.every((dot) => distanceTo(box, dot) > DOT_PX) &&
        obstacles.every((other) => overlap(box, other) === 0),
    );
    if (label === undefined) continue;
    labels.set(key, label);
    taken.push({ ...label.box, left: label.box.left - WORD_GAP_PX, right: label.box.right + WORD_GAP_PX });
  }
  return {
    ticks,
    keys: dots.map((dot) => ({ ...dot, label: labels.get(dot.key) ?? null })),
    walk: walkMarks,
    middle,
    taken,
  };
}

/** A bold tick that lies under a server reaches out from behind it. */
function ticksOf(
  dial: Dial,
  members: readonly Seat[],
  { seats, walk }: Pick<RingFigure, 'seats' | 'walk'>,
): readonly Tick[] {
  const { radius, seatRadius, isCompact } = dial;
  const tokens = members.flatMap(({ node, turn }) =>
    seats
      .find((seat) => seat.node === node)!
      .tokens.flatMap((at) => (2 * Math.PI * radius * apart(at, turn) > 2 ? [{ node, at }] : [])),
  );
  return tokens.map(({ node, at }) => {
    const isBold = tokens.length <= MOST_BOLD_TICKS || walk?.stops.some((stop) => stop.at === at) === true;
    const reach = (isCompact ? 5 : 7) + (isBold ? 4 : 0);
    const gap = Math.min(...members.map((seat) => distance(seat, pointAt(dial, at, radius))));
    const outer = isBold && gap < seatRadius ? Math.max(reach, Math.sqrt(seatRadius ** 2 - gap ** 2) + 4) : reach;
    return { node, at, isBold, line: [pointAt(dial, at, radius - reach), pointAt(dial, at, radius + outer)] };
  });
}

/** The possible places for a key's label inside the ring, nearest first. The badges of sides may push it further away. */
function labelsAt(dial: Dial, { label, at }: RingKey, radius: number, hasBadges = false): readonly Text[] {
  const size = dial.isCompact ? 12 : 14;
  const text = cutToWidth(label, size, MAX_LABEL_PX);
  const nearest = radius - reachOf(text, size, at) - (dial.isCompact ? 9 : 13);
  const placesAt = (depths: readonly number[], asides: readonly number[]): readonly Text[] =>
    depths.flatMap((further) =>
      asides.map((aside) => textAt(pointAt(dial, at + aside / (2 * Math.PI * radius), nearest - further), text, size)),
    );
  const near = placesAt([0, 5, 10, 16, 22, 30], [0, 4, -4, 8, -8]);
  return hasBadges ? [...near, ...placesAt([0, 10, 20, 30, 40, 50], [0, 8, -8, 16, -16, 24, -24, 34, -34])] : near;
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
