/** The layout of a small cluster picture: servers on a wide ellipse, and clients in a column on the left. */
import type { NodeId } from '#model/protocol.ts';
import type { SystemView } from '#model/system-view.ts';
import { linkId } from '#model/world.ts';
import type { Lane, Place } from '#ui/run/stage/geometry/lane.ts';
import { laneBetween } from '#ui/run/stage/geometry/lane-between.ts';

/** The size of the picture in SVG units. */
export const SIZE = { width: 420, height: 210 } as const;

/** Three servers are large enough to have their role inside, as on the stage. */
export const LARGE_RADIUS = 28;

const CLIENT = { x: 46, halfWidth: 18, halfHeight: 13 } as const;

export interface Places {
  readonly servers: readonly Place[];
  readonly clients: readonly Place[];
  lane(from: NodeId, to: NodeId): Lane;
}

interface Roles {
  /** A server that only the clients use, such as the resource of a lock. It is placed between the first two clients. */
  readonly store?: NodeId | undefined;
  /** The servers never talk to each other. They form a fan, so that no line from a client seems to join two of them. */
  readonly independent?: boolean;
  /** See `Cluster.columns`. */
  readonly columns?: readonly (readonly NodeId[])[] | undefined;
}

/** The places of five independent servers. */
const FAN = [
  [250, 28],
  [328, 62],
  [374, 100],
  [328, 138],
  [250, 172],
] as const;

/** Arranges a system in layers from left to right, with one row per shard. */
export function columnsOf({ balancer, monitor, routers, cache, shards }: SystemView): readonly (readonly NodeId[])[] {
  const copies = (shards[0]?.copies ?? []).map((_, index) => shards.flatMap((shard) => shard.copies[index] ?? []));
  return [[balancer], [...routers, ...(cache === null ? [] : [cache])], ...copies, [monitor]].map((column) =>
    column.map(({ id }) => id),
  );
}

export function placesFor(
  allServers: readonly NodeId[],
  clients: readonly NodeId[],
  { store, independent = false, columns }: Roles = {},
): Places {
  const between = clients.length === 2 && allServers.length > 1 ? store : undefined;
  const servers = allServers.filter((id) => id !== between);
  const count = servers.length;
  const isFan = independent && count === FAN.length;
  const isTriangle = allServers.length === 3 && store === undefined && columns === undefined;
  const radius = isTriangle ? LARGE_RADIUS : count <= 5 && !isFan ? 19 : count <= 7 ? 16 : 13;
  const left = clients.length === 0 ? 0 : 2 * CLIENT.x;
  // A triangle extends further above its centre than below it.
  const centre = { x: left + (SIZE.width - left) / 2, y: SIZE.height / 2 + (count === 3 ? 16 : 0) };
  const [rx, ry] = [
    Math.min(125, (SIZE.width - left) / 2 - radius - 30),
    SIZE.height / 2 - radius - (count === 3 ? 4 : 18),
  ];
  const circle = (id: NodeId, x: number, y: number): Place => ({
    id,
    x,
    y,
    shape: 'circle',
    halfWidth: radius,
    halfHeight: radius,
  });
  const around = servers.map((id, i) => {
    const depth = columns?.findIndex((column) => column.includes(id)) ?? -1;
    if (columns !== undefined && depth >= 0) {
      const column = columns[depth]!;
      const x = CLIENT.x + ((SIZE.width - 2.3 * CLIENT.x) * (depth + 1)) / columns.length;
      return circle(id, x, (SIZE.height * (column.indexOf(id) + 0.5)) / column.length - 8);
    }
    if (isFan) return circle(id, FAN[i]![0], FAN[i]![1]);
    // With an even number of servers, rotate by half a step, so that no server is directly above its neighbour's label.
    const angle = -Math.PI / 2 + ((i - (count % 2 === 0 ? 0.5 : 0)) * 2 * Math.PI) / count;
    const [dx, dy] = count === 1 ? [0, 0] : [rx * Math.cos(angle), ry * Math.sin(angle)];
    return circle(id, centre.x + dx, centre.y + dy);
  });
  if (between !== undefined) around.push(circle(between, CLIENT.x, SIZE.height / 2 - 4));
  const outside = clients.map((id, i): Place => ({
    id,
    x: CLIENT.x,
    y: SIZE.height * (between === undefined ? (i + 0.5) / clients.length : 0.15 + 0.7 * i) - (columns ? 8 : 0),
    shape: 'box',
    halfWidth: CLIENT.halfWidth,
    halfHeight: CLIENT.halfHeight,
  }));
  const places = new Map([...around, ...outside].map((place) => [place.id, place]));
  const lanes = new Map<string, Lane>();
  return {
    servers: around,
    clients: outside,
    lane: (from, to) => {
      const id = linkId(from, to);
      const lane = lanes.get(id) ?? laneBetween(places.get(from)!, places.get(to)!);
      lanes.set(id, lane);
      return lane;
    },
  };
}
