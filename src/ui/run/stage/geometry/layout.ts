/**
 * Lays out the stage. Servers are on an ellipse that is slightly wider than tall, because labels are horizontal.
 * Clients are in a column on the left if the stage is wide enough, and otherwise in a row below. The functions are
 * pure.
 */
import type { NodeId } from '#model/protocol.ts';
import type { Cluster } from '#model/view.ts';
import { linkId } from '#model/world.ts';
import type { Size } from '#ui/shared/drawing/size.ts';
import { layoutColumns } from './column-layout.ts';
import { laneBetween, type Lane, type Place, type Point } from './lane.ts';
import type { Layout } from './layout-type.ts';

export type { Layout };

/** The margins around the nodes, for the hint or chips at the top, a crown, and the text below a node. */
const MARGIN = { top: 40, compactTop: 36, side: 14, crown: 18, strings: 30, bottom: 6 } as const;
/** The width of the clients' column. */
const COLUMN = { wide: 158, narrow: 116 } as const;
const ROW = 58;
/** The space for the legend button at the end of the row. */
const LEGEND = 48;
const CLIENT = { halfWidth: 42, halfHeight: 16 } as const;

export const COLUMN_SIZES = { radius: 36, slot: { width: 130, height: 28 }, top: MARGIN.compactTop } as const;

export function layoutStage(
  size: Size,
  servers: readonly NodeId[],
  clients: readonly NodeId[],
  columns?: Cluster['columns'],
  _titles?: Cluster['columnTitles'],
): Layout {
  return columns ? layoutColumns(size, clients, columns, COLUMN_SIZES) : layoutCircle(size, servers, clients);
}

function layoutCircle({ width, height }: Size, servers: readonly NodeId[], clients: readonly NodeId[]): Layout {
  const compact = width < 560 || height < 330;
  const column = clients.length > 0 && (width >= 560 || (width >= 360 && width > 1.3 * height));
  const columnWidth = width >= 560 ? COLUMN.wide : COLUMN.narrow;
  const left = column ? columnWidth : MARGIN.side;
  const top = (compact ? MARGIN.compactTop : MARGIN.top) + MARGIN.crown;
  const bottom = height - MARGIN.bottom - MARGIN.strings - (clients.length > 0 && !column ? ROW : 0);
  const room = { width: Math.max(80, width - left - MARGIN.side), height: Math.max(80, bottom - top) };
  const radius = serverRadius(room, servers.length);
  // With an odd number of servers none is at the bottom of the circle, so a small stage can have a larger circle.
  const below = compact && servers.length > 2 && servers.length % 2 === 1 ? Math.cos(Math.PI / servers.length) : 1;
  const span = Math.max(0, room.height - 2 * radius);
  const ry = Math.min(span / (1 + below), Math.max(span / 2, 0.6 * room.width - radius));
  const rx = Math.max(0, Math.min(room.width / 2 - radius - (column && compact ? 24 : 0), ry * (compact ? 2 : 1.2)));
  const centre = {
    x: compact
      ? left + room.width / 2
      : Math.max(left + rx + radius, Math.min(width / 2, width - MARGIN.side - rx - radius)),
    y: top + room.height / 2 + (ry * (1 - below)) / 2,
  };
  const standing = servers.map((id, i): Place => ({
    id,
    ...onCircle(centre, rx, ry, i, servers.length),
    shape: 'circle',
    halfWidth: radius,
    halfHeight: radius,
  }));
  const row = width - 2 * MARGIN.side - (clients.length > 1 ? LEGEND : 0);
  const pitch = column ? columnWidth - 12 : row / Math.max(1, clients.length);
  const outside = clients.map((id, i): Place => ({
    id,
    shape: 'box',
    halfHeight: CLIENT.halfHeight,
    halfWidth: Math.max(0, Math.min(CLIENT.halfWidth, pitch / 2 - 4)),
    ...besides(i),
  }));
  return {
    width,
    height,
    compact,
    centre,
    radius,
    servers: standing,
    clients: outside,
    places: Object.fromEntries([...standing, ...outside].map((place) => [place.id, place])),
    mark: radius < 28 ? 7 : 9,
    clientWidth: pitch,
  };

  function besides(i: number): Point {
    if (!column) return { x: MARGIN.side + pitch * (i + 0.5), y: height - ROW + CLIENT.halfHeight + 4 };
    const length = height - MARGIN.top - MARGIN.bottom;
    return { x: columnWidth / 2 + 2, y: MARGIN.top + (length * (i + 0.5)) / clients.length - 8 };
  }
}

/** Scales the servers with the stage, but never so much that neighbours touch. */
function serverRadius({ width, height }: Size, servers: number): number {
  const request = Math.min(width, height) * 0.125;
  const neighbours = servers < 2 ? Infinity : (Math.min(width, height) / 2) * Math.sin(Math.PI / servers) * 0.42;
  return Math.max(15, Math.min(44, Math.max(request, 30), neighbours));
}

/** Places servers clockwise from the top. Two servers are side by side, and a single one is in the centre. */
function onCircle(centre: Point, rx: number, ry: number, index: number, of: number): Point {
  if (of === 1) return centre;
  const angle = (of === 2 ? Math.PI : -Math.PI / 2) + (index * 2 * Math.PI) / of;
  return { x: centre.x + rx * Math.cos(angle), y: centre.y + ry * Math.sin(angle) };
}

const lanes = new WeakMap<Layout, Map<string, Lane>>();

/** Returns the lane from one node to another, cached per layout. */
export function laneOf(layout: Layout, from: NodeId, to: NodeId): Lane {
  const known = lanes.get(layout) ?? new Map<string, Lane>();
  lanes.set(layout, known);
  const id = linkId(from, to);
  const lane = known.get(id) ?? laneBetween(layout.places[from]!, layout.places[to]!);
  known.set(id, lane);
  return lane;
}
