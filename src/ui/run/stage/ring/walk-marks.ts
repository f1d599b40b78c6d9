/** Places the walk from a key to its replicas, which runs around the outside of the ring. */
import { boxAround, overlap, series, type Box, type Point } from '#base/geometry.ts';
import { cutToWidth, textWidth } from '#base/text-width.ts';
import type { RingWalk, WalkStop } from '#model/panels/server-ring.ts';
import { boxAt } from '#ui/run/stage/geometry/free-space.ts';
import { distance } from '#ui/run/stage/geometry/route.ts';
import { apart, clockwise, pointAt, type Dial, type Seat } from './dial.ts';
import { distanceTo, MAX_LABEL_PX, reachOf, textAt, type Text } from './text.ts';

interface StopMark extends Text {
  readonly stop: WalkStop;
  /** The distance from the key, in turns. */
  readonly along: number;
  /** The end of a line to its token. Null if it is beside its server's seat. */
  readonly token: Point | null;
}

export interface WalkMarks {
  readonly from: number;
  readonly dot: Point;
  readonly label: Text;
  readonly stops: readonly StopMark[];
}

const DOT_PX = 7;
const NUDGES_PX = [0, 4, -4, 8, -8, 12, -12];

const turnsOf = ({ walkRadius }: Dial, px: number): number => px / (2 * Math.PI * walkRadius);
const touch = (a: Box, { left, right, top, bottom }: Box): boolean =>
  overlap(a, { left: left - 2, right: right + 2, top: top - 2, bottom: bottom + 2 }) > 0;

/** Stops are named if their servers may be drawn elsewhere. `obstacles` are kept clear of the key's label. */
export function walkOf(
  dial: Dial,
  members: readonly Seat[],
  walk: RingWalk,
  isNamed: boolean,
  obstacles: readonly Box[],
  tags: readonly Box[],
): WalkMarks {
  // Where the ring reaches up beside the title, the dot and the named stops make way for it.
  const titles = dial.title && dial.title.right < dial.centre.x ? [dial.title] : [];
  const outside = pointAt(dial, walk.at, dial.walkRadius);
  const isCovered = titles.some((title) => touch(title, boxAround(outside, DOT_PX)));
  // A key at a server's edge moves just clear of it. One that lies under a server is drawn where its walk begins.
  const dot =
    NUDGES_PX.map((px) => pointAt(dial, walk.at + turnsOf(dial, px), dial.radius)).find((at) =>
      members.every((seat) => distance(seat, at) > dial.seatRadius + 3),
    ) ?? (isCovered ? pointAt(dial, walk.at, dial.radius - dial.seatRadius - DOT_PX) : outside);
  const start = boxAround(dot, DOT_PX);
  const markAt = (stop: WalkStop, along: number): StopMark => stopAt(dial, members, stop, walk.at, along, isNamed);
  // Stops make way clockwise, and then back again if that took them past the key.
  const spread = (marks: readonly StopMark[], sign: 1 | -1, fixed: readonly Box[]): readonly StopMark[] => {
    const placed: StopMark[] = [];
    for (const { stop, along } of marks) {
      const from = sign > 0 ? Math.max(along, placed.at(-1)?.along ?? 0) : Math.min(along, placed.at(-1)?.along ?? 1);
      const taken = [...fixed, ...tags, ...placed.map(({ box }) => box)];
      const movedBy = (px: number): StopMark => markAt(stop, from + sign * turnsOf(dial, px));
      const shiftPast = (boxes: readonly Box[]): number | undefined =>
        series(0, 120, 2).find((px) => {
          const { box } = movedBy(px);
          return !boxes.some((other) => touch(box, other));
        });
      placed.push(movedBy(shiftPast(isNamed ? [...taken, ...titles] : taken) ?? shiftPast(taken) ?? 0));
    }
    return placed;
  };
  const ahead = spread(
    walk.stops.map((stop) => markAt(stop, clockwise(walk.at, stop.at))),
    1,
    [start],
  );
  const early = ahead.filter(({ along }) => along < 0.25);
  const late = spread(ahead.slice(early.length).toReversed(), -1, [start, ...early.map(({ box }) => box)]);
  const stops = [...early, ...late.toReversed()];
  const label = labelOf(dial, members, walk, [...obstacles, start, ...stops.map(({ box }) => box)]);
  return { from: walk.at, dot, label, stops };
}

function stopAt(
  dial: Dial,
  members: readonly Seat[],
  stop: WalkStop,
  from: number,
  along: number,
  isNamed: boolean,
): StopMark {
  const { numberRadius, walkRadius, radius } = dial;
  const turn = from + along;
  const size = numberRadius + 2;
  const text = isNamed ? `${stop.order} ${cutToWidth(stop.node, size, MAX_LABEL_PX)}` : String(stop.order);
  const width = isNamed ? textWidth(text, size) + numberRadius + 2 : 2 * numberRadius;
  // A name extends away from the ring.
  const { x, y } = pointAt(dial, turn, walkRadius);
  const at = { x: x + (width / 2 - numberRadius) * Math.max(-1, Math.min(1, 3 * Math.sin(2 * Math.PI * turn))), y };
  const isAtSeat = members.some(
    (seat) => seat.node === stop.node && apart(seat.turn, turn) < turnsOf(dial, numberRadius),
  );
  const token = isAtSeat ? null : pointAt(dial, stop.at, radius);
  return { ...at, text, size, box: boxAt(at, { width, height: 2 * numberRadius }), stop, along, token };
}

/** The key's name comes just before the start of the walk, or else further out, or inside the ring. */
function labelOf(dial: Dial, members: readonly Seat[], { key, at }: RingWalk, taken: readonly Box[]): Text {
  const { walkRadius, numberRadius, radius, width, height, title } = dial;
  const size = dial.isCompact ? 15 : 20;
  const text = cutToWidth(key, size, MAX_LABEL_PX);
  const reach = reachOf(text, size, at);
  const behind = [5, 10, 15].map((gap) => {
    const turn = at - turnsOf(dial, reachOf(text, size, at + 0.25) + gap);
    return pointAt(dial, turn, walkRadius + Math.max(0, reachOf(text, size, turn) - numberRadius));
  });
  const inside = series(10, radius, 2).map((depth) => pointAt(dial, at, radius - reach - depth));
  const half = textWidth(text, size) / 2;
  const labels = [...behind, pointAt(dial, at, walkRadius + reach + 12), ...inside].map(({ x, y }) =>
    textAt({ x: Math.max(half, Math.min(width - half, x)), y }, text, size),
  );
  const isFree = ({ box }: Text): boolean =>
    box.top >= 0 &&
    box.bottom <= height &&
    [...taken, ...(title ? [title] : [])].every((other) => overlap(box, other) === 0) &&
    members.every((seat) => distanceTo(box, seat) > dial.seatRadius);
  return labels.find(isFree) ?? labels[0]!;
}
