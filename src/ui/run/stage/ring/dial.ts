/** The circle of a hash ring and the seats of its servers. Positions on it are fractions of a turn from the top. */
import type { Box, Point, Size } from '#base/geometry.ts';
import type { NodeId } from '#model/protocol.ts';
import type { RingSeat } from '#model/panels/server-ring.ts';

export interface Seat extends Point {
  readonly node: NodeId;
  /** The token that the seat stands for. The seat is at `turn`, which differs if it would cover another seat. */
  readonly token: number;
  readonly turn: number;
}

/** All lengths are in px. */
export interface Dial extends Size {
  readonly centre: Point;
  readonly radius: number;
  readonly seatRadius: number;
  /** The walk runs outside the seats, and its numbers are discs on it. */
  readonly walkRadius: number;
  readonly numberRadius: number;
  readonly isCompact: boolean;
  /** A server that is not a member has a seat too, so that no other seat moves when it joins. */
  readonly seats: readonly Seat[];
  /** The space that the scenario's title may cover. */
  readonly title?: Box;
}

const FULL_SIDE_PX = 572;
const COMPACT_SIDE_PX = 400;
const MARGIN_PX = 4;
const SEAT_GAP_PX = 14;

/** The ring is centred below `top`, and fills a square of at most `maxSide`. */
export function dialOf(
  size: Size,
  servers: readonly Pick<RingSeat, 'node' | 'tokens' | 'isMember'>[],
  top = 0,
  maxSide = Infinity,
): Dial {
  const side = Math.min(size.width, size.height - top, maxSide);
  const isCompact = side < COMPACT_SIDE_PX;
  const seatRadius = Math.round(
    Math.max(16, Math.min(32, (38 * side) / FULL_SIDE_PX)) *
      (servers.filter(({ isMember }) => isMember).length > 7 ? 0.85 : 1),
  );
  const numberRadius = isCompact ? 9 : 13;
  const walkRadius = Math.max(64, side / 2 - numberRadius - MARGIN_PX);
  const radius = walkRadius - numberRadius - seatRadius - (isCompact ? 2 : 7);
  const centre = { x: size.width / 2, y: (top + size.height) / 2 };
  const tokens = seatTokens(servers);
  const gap = Math.min(1 / servers.length, Math.asin(Math.min(1, (seatRadius + SEAT_GAP_PX / 2) / radius)) / Math.PI);
  const seats = pushApart(tokens, gap).map((turn, index) => ({
    node: servers[index]!.node,
    token: tokens[index]!,
    turn,
    ...pointAt({ centre }, turn, radius),
  }));
  return {
    width: size.width,
    height: size.height,
    centre,
    radius,
    seatRadius,
    walkRadius,
    numberRadius,
    isCompact,
    seats,
  };
}

export function pointAt({ centre }: Pick<Dial, 'centre'>, turn: number, radius: number): Point {
  return { x: centre.x + radius * Math.sin(2 * Math.PI * turn), y: centre.y - radius * Math.cos(2 * Math.PI * turn) };
}

/** How far it is from one position to another clockwise, from 0 up to 1. */
export const clockwise = (from: number, to: number): number => (((to - from) % 1) + 1) % 1;

export const apart = (a: number, b: number): number => Math.min(clockwise(a, b), clockwise(b, a));

/** Each server sits at whichever of its tokens is furthest from the servers before it. */
function seatTokens(servers: readonly Pick<RingSeat, 'tokens'>[]): readonly number[] {
  const taken: number[] = [];
  for (const { tokens } of servers) {
    const room = tokens.map((token) => Math.min(1, ...taken.map((other) => apart(token, other))));
    taken.push(tokens[room.indexOf(Math.max(...room))]!);
  }
  return taken;
}

const MOST_PASSES = 400;

/** Moves positions until neighbours are `gap` apart. They keep their order, and those with room stay where they are. */
function pushApart(turns: readonly number[], gap: number): readonly number[] {
  const order = turns.map((_, index) => index).toSorted((a, b) => turns[a]! - turns[b]!);
  const moved = [...turns];
  for (let pass = 0, isCrowded = true; isCrowded && pass < MOST_PASSES; pass++) {
    isCrowded = false;
    for (const [place, index] of order.entries()) {
      const next = order[(place + 1) % order.length]!;
      const lack = gap - (moved[next]! + (place === order.length - 1 ? 1 : 0) - moved[index]!);
      if (lack < 1e-6) continue;
      moved[index]! -= lack / 2;
      moved[next]! += lack / 2;
      isCrowded = true;
    }
  }
  return moved;
}

/** The SVG path of a clockwise arc. It has two halves, so that it can be a whole turn. */
export function arcPath(dial: Pick<Dial, 'centre'>, from: number, length: number, radius: number): string {
  const [start, middle, end] = [0, 0.5, 1].map((part) => {
    const { x, y } = pointAt(dial, from + part * length, radius);
    return `${x.toFixed(1)} ${y.toFixed(1)}`;
  });
  const curve = `A${radius} ${radius} 0 0 1 `;
  return `M${start}${curve}${middle}${curve}${end}`;
}
