/** The stage for an audience: the usual order, but the ring is stretched over all the room, and servers are as large as fits. */
import type { NodeId } from '#model/protocol.ts';
import type { Place, Point } from '#ui/run/stage/geometry/lane.ts';
import type { Layout } from '#ui/run/stage/geometry/layout.ts';
import type { Size } from '#ui/shared/drawing/size.ts';
import { LABEL } from './scale.ts';

/** For votes above a server, and words below and beside it, px. */
const MARGIN = { top: 18, bottom: 32, side: 30 } as const;
const CLIENTS = { column: 96, row: 64 } as const;
/** From this width on clients stand on the left. Not by height, which changes with what a guide says. */
const WIDE = 340;
/** Unless it is so low that a row of clients would leave the servers no room. */
const LOW = 190;
const RADIUS = { least: 12, most: 40 } as const;
/** Between the centres of two servers, in radii: messages need a way to go. */
const APART = 3.1;

export function largeLayout(size: Size, serverIds: readonly NodeId[], clientIds: readonly NodeId[]): Layout {
  const { width, height } = size;
  const column = width >= WIDE || height < LOW;
  const columnWidth = Math.max(CLIENTS.column, width / 4);
  const left = column && clientIds.length > 0 ? columnWidth : MARGIN.side;
  const bottom = !column && clientIds.length > 0 ? CLIENTS.row : MARGIN.bottom;
  const room = { width: width - left - MARGIN.side, height: height - MARGIN.top - bottom };
  const centre = { x: left + room.width / 2, y: MARGIN.top + room.height / 2 };
  const ringOf = (radius: number) => ring(serverIds.length, centre, room.width - 2 * radius, room.height - 2 * radius);
  let radius: number = RADIUS.most;
  while (radius > RADIUS.least && closest(ringOf(radius)) < APART * radius) radius -= 1;
  const servers = ringOf(radius).map((point, i): Place => ({
    id: serverIds[i]!,
    ...point,
    shape: 'circle',
    halfWidth: radius,
    halfHeight: radius,
    leastText: LABEL,
  }));
  const clients = clientIds.map((id, i): Place => {
    const share = (i + 0.5) / clientIds.length;
    const point = column ? { x: columnWidth / 2, y: height * share - 8 } : { x: width * share, y: height - 30 };
    return { id, ...point, shape: 'box', halfWidth: 22, halfHeight: 11 };
  });
  const places = Object.fromEntries([...servers, ...clients].map((place) => [place.id, place]));
  const clientWidth = column ? columnWidth : width / Math.max(1, clientIds.length);
  return { ...size, servers, clients, places, centre, radius, mark: 7, compact: true, clientWidth };
}

/** The first at the top, then clockwise; never more than three times as wide as high, or the other way round. */
function ring(count: number, centre: Point, width: number, height: number): readonly Point[] {
  const angles = Array.from(
    { length: count },
    (_, i) => (count === 2 ? Math.PI : -Math.PI / 2) + (2 * Math.PI * i) / count,
  );
  const xs = stretched(angles.map(Math.cos), Math.min(width, 3 * height));
  const ys = stretched(angles.map(Math.sin), Math.min(height, 3 * width));
  return xs.map((x, i) => ({ x: centre.x + x, y: centre.y + ys[i]! }));
}

/** Over a length, around 0. */
function stretched(values: readonly number[], length: number): readonly number[] {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return values.map((value) =>
    most - least < 1e-6 ? 0 : ((value - least) / (most - least) - 0.5) * Math.max(1, length),
  );
}

function closest(points: readonly Point[]): number {
  return Math.min(...points.flatMap((a, i) => points.slice(0, i).map((b) => Math.hypot(a.x - b.x, a.y - b.y))));
}
