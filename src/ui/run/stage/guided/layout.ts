/**
 * The layout of the guided picture. Every node has a fixed slot for its values, and no slot overlaps another or a node. The
 * picture is laid out for 14 px text and then scaled: as large as possible, with smaller nodes if that is not enough.
 */
import type { NodeId } from '#model/protocol.ts';
import type { Cluster } from '#model/view.ts';
import { layoutColumns } from '#ui/run/stage/geometry/column-layout.ts';
import { bodyOf, IN_THE_WAY, slotBeside, type Slot } from '#ui/run/stage/geometry/free-space.ts';
import type { Place, Point } from '#ui/run/stage/geometry/lane.ts';
import type { Layout } from '#ui/run/stage/geometry/layout.ts';
import { layoutRacks } from '#ui/run/stage/geometry/rack-layout.ts';
import type { Size } from '#ui/shared/drawing/size.ts';

export const FONT_SIZE = 14;
/** The height of one row of values. */
export const ROW = 26;
/** The height of the crown above a server. */
export const CROWN = 17;

export interface Cast {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** The server that only keeps the clients' data. It is drawn on their far side. */
  readonly resource: NodeId | null;
  /** The servers do not talk to each other, so they face the clients instead of forming a ring. */
  readonly standalone: boolean;
  readonly columns?: Cluster['columns'];
  readonly titles?: Cluster['columnTitles'];
}

export interface GuidedLayout extends Layout {
  readonly scale: number;
  readonly slots: ReadonlyMap<NodeId, Slot>;
  /** The smallest font size to which text may shrink. */
  readonly minFontSize: number;
}

interface Density {
  readonly radius: number;
  readonly slotWidth: number;
  readonly rows: number;
  /** The minimum distance between two servers, which leaves room for their messages. */
  readonly gap: number;
}

const ROOMY: Density = { radius: 44, slotWidth: 150, rows: 3, gap: 120 };
const MEDIUM: Density = { radius: 38, slotWidth: 132, rows: 2, gap: 84 };
const TIGHT: Density = { radius: 22, slotWidth: 108, rows: 2, gap: 40 };
const NARROW: Density = { ...TIGHT, slotWidth: 84 };
const CROWDED: Density = { radius: 17, slotWidth: 72, rows: 1, gap: 6 };

const CLIENT = { halfWidth: 36, halfHeight: 14 } as const;
const EDGE = 6;

/** The cost of a node that is too close to another, or has no slot. */
const MISFIT = 1_000;

/** The densities to try, each with its minimum scale in tenths and the cost at which it is rejected. */
const FOR_READER = {
  max: 14,
  steps: [
    [ROOMY, 10, IN_THE_WAY],
    [MEDIUM, 9, IN_THE_WAY],
    [TIGHT, 9, IN_THE_WAY],
    [NARROW, 9, IN_THE_WAY],
    [TIGHT, 8, MISFIT],
    [CROWDED, 5, MISFIT],
  ],
} as const;
/** For an audience, 24 px text matters more than large nodes. */
const FOR_AUDIENCE = {
  max: 28,
  steps: [
    [ROOMY, 18, IN_THE_WAY],
    [MEDIUM, 18, IN_THE_WAY],
    [TIGHT, 18, MISFIT],
    [CROWDED, 18, MISFIT],
    ...FOR_READER.steps,
  ],
} as const;

export function layoutGuided(size: Size, cast: Cast, forAudience: boolean): GuidedLayout {
  const { max, steps } = forAudience ? FOR_AUDIENCE : FOR_READER;
  if (cast.columns) return inColumns(size, cast, cast.columns, max / 10);
  let last: Arrangement | undefined;
  for (const [density, min, limit] of steps)
    for (let tenths = density === ROOMY ? max : min + 2; tenths >= min; tenths--) {
      const scale = tenths / 10;
      const room = { width: Math.floor(size.width / scale), height: Math.floor(size.height / scale) };
      const wide = room.width > 1.1 * room.height;
      const all = (density === CROWDED ? [wide, !wide] : [wide]).flatMap((isWide) =>
        [true, false].map((below) => arrange(room, cast, density, isWide, below)),
      );
      const best = all.toSorted((a, b) => a.cost - b.cost)[0]!;
      const minFontSize = forAudience && tenths >= 18 ? Math.min(FONT_SIZE, 24.1 / scale) : 11;
      last = { ...best, layout: { ...best.layout, scale, minFontSize } };
      if (best.cost < limit) return last.layout;
    }
  return last!.layout;
}

/** The room that three layers of up to three nodes need at scale 1. */
const COLUMNS_ROOM = { width: 620, height: 260 } as const;
/** On a phone, a button that swaps the pictures covers this much of the top. */
const CORNER_BUTTON = 32;
const RACKS_ROOM = { width: 760, height: 400 } as const;

function inColumns(
  size: Size,
  { clients, titles }: Cast,
  columns: NonNullable<Cluster['columns']>,
  maxScale: number,
): GuidedLayout {
  const needed = titles ? RACKS_ROOM : COLUMNS_ROOM;
  const fitting = Math.min(size.width / needed.width, size.height / needed.height);
  const scale = Math.max(1, Math.min(maxScale, Math.floor(10 * fitting) / 10));
  const room = { width: Math.floor(size.width / scale), height: Math.floor(size.height / scale) };
  const sizes = { radius: MEDIUM.radius, slot: { width: MEDIUM.slotWidth, height: 2 * ROW }, top: EDGE };
  const layout = titles
    ? layoutRacks(room, clients, columns, titles, {
        ...sizes,
        radius: TIGHT.radius + 4,
        top: room.width < 500 ? CORNER_BUTTON : EDGE,
      })
    : layoutColumns(room, clients, columns, sizes);
  return { ...layout, scale, minFontSize: 11, compact: true };
}

interface Arrangement {
  readonly layout: GuidedLayout;
  readonly cost: number;
}

/** `wide` puts the clients left of the servers instead of below them. `below` leaves room for slots below the servers. */
function arrange(room: Size, cast: Cast, density: Density, wide: boolean, below: boolean): Arrangement {
  const { radius, gap } = density;
  const { places, centre, sizes } = (wide ? sideBySide : stacked)(room, cast, density, below);
  const isClient = ({ id }: Place) => cast.clients.includes(id);
  const [clients, servers] = [places.filter(isClient), places.filter((place) => !isClient(place))];
  const ring = servers.filter(({ id }) => id !== cast.resource);
  const lines = [
    ...clients.flatMap((client) => servers.map((server) => [client, server] as const)),
    ...(cast.standalone ? [] : ring.flatMap((a, i) => ring.slice(i + 1).map((b) => [a, b] as const))),
  ];
  const taken = places.map((place) => bodyOf(place, ring.includes(place) && !cast.standalone ? CROWN : 0));
  const isOutside = taken.some(
    (box) => box.left < 0 || box.top < 0 || box.right > room.width || box.bottom > room.height,
  );
  const closest = Math.min(...ring.flatMap((a, i) => ring.slice(0, i).map((b) => Math.hypot(a.x - b.x, a.y - b.y))));
  const needed = 2 * radius + (cast.standalone && wide ? 6 : ring.length > 5 ? gap / 2 : gap);
  // In a flat ring, a server would hide the link between its neighbours.
  const spans = (['x', 'y'] as const).map(
    (axis) => Math.max(...ring.map((one) => one[axis])) - Math.min(...ring.map((one) => one[axis])),
  );
  const isFlat = ring.length > 2 && !cast.standalone && Math.min(...spans) < 2.4 * radius;
  let cost = (isOutside || isFlat ? MISFIT : 0) + (closest < needed ? MISFIT + needed - closest : 0);
  const slots = new Map<NodeId, Slot>();
  places.forEach((place, i) => {
    const size = sizes.get(place.id) ?? { width: density.slotWidth, height: density.rows * ROW };
    const slot = slotBeside(
      [place, taken[i]!],
      size,
      taken,
      { ...room, centre: ring.includes(place) ? centre : place },
      lines,
      CROWN,
    );
    cost += slot?.cost ?? MISFIT;
    if (slot === undefined) return;
    slots.set(place.id, slot);
    taken.push(slot);
  });
  const byId = Object.fromEntries(places.map((place) => [place.id, place]));
  const rest = { scale: 1, minFontSize: FONT_SIZE, mark: 9, compact: true, clientWidth: density.slotWidth };
  return { layout: { ...room, ...rest, servers, clients, places: byId, centre, radius, slots }, cost };
}

interface Placed {
  /** Clients and the resource come first, so that they get their slots first. */
  readonly places: readonly Place[];
  readonly centre: Point;
  /** Slots that are smaller than the density's. */
  readonly sizes: ReadonlyMap<NodeId, Size>;
}

const server = (id: NodeId, point: Point, radius: number): Place => ({
  id,
  ...point,
  shape: 'circle',
  halfWidth: radius,
  halfHeight: radius,
});
const client = (id: NodeId, point: Point): Place => ({ id, ...point, shape: 'box', ...CLIENT });

/** From left to right: the resource, the clients, the servers. */
function sideBySide(room: Size, cast: Cast, { radius, slotWidth, rows }: Density, below: boolean): Placed {
  const { clients, resource } = cast;
  const column = slotWidth + EDGE;
  const columns = (clients.length > 0 ? column : 0) + (resource === null ? 0 : column + radius);
  const beside = below ? Math.max(radius, slotWidth / 2) : radius + slotWidth + 8;
  // Standalone servers need no slots on their left, but room for the clients' messages.
  const [before, after] = cast.standalone ? [slotWidth + radius, radius + slotWidth + 8] : [beside + 24, beside];
  const top = EDGE + radius + (cast.standalone ? 0 : CROWN);
  const height = room.height - top - radius - EDGE - (below ? rows * ROW : 0);
  const spare = room.width - columns - before - after - 2 * EDGE;
  const points = cast.standalone ? arc(cast.servers.length) : ring(cast.servers.length, true);
  const flat = points.every(({ x }) => x === 0);
  const width = flat ? 0 : Math.min(spare, cast.standalone ? 160 : Math.max(2.1 * height, 60 * cast.servers.length));
  const apart = Math.max(0, Math.min(flat ? 220 : 110, spare - width));
  const left = EDGE + Math.max(0, spare - width - apart) / 2;
  const centre = { x: left + columns + apart + before + width / 2, y: top + height / 2 };
  const pitch = Math.min(room.height / Math.max(1, clients.length), 210);
  const clientRows = Math.max(1, Math.min(3, Math.floor((pitch - 2 * CLIENT.halfHeight - 6) / ROW)));
  const block = 2 * CLIENT.halfHeight + 4 + clientRows * ROW;
  const yOf = (i: number) => room.height / 2 + (i - (clients.length - 1) / 2) * pitch - block / 2 + CLIENT.halfHeight;
  return {
    places: [
      ...clients.map((id, i) => client(id, { x: left + columns - column / 2, y: yOf(i) })),
      ...(resource === null ? [] : [server(resource, { x: left + column / 2, y: room.height / 2 - ROW }, radius)]),
      ...spread(cast.servers, points, centre, { width, height }, radius),
    ],
    centre,
    sizes: new Map(clients.map((id) => [id, { width: slotWidth, height: clientRows * ROW }])),
  };
}

/** The servers above a row of the clients, with the resource in the middle of that row. */
function stacked(room: Size, cast: Cast, { radius, slotWidth, rows }: Density, below: boolean): Placed {
  const { clients, resource } = cast;
  const row = resource === null ? clients : clients.toSpliced(clients.length >> 1, 0, resource);
  const half = resource === null ? CLIENT.halfHeight : radius;
  const pitch = room.width / Math.max(1, row.length);
  const rowHeight = row.length === 0 ? 0 : 2 * half + 4 + rows * ROW;
  const beside = below ? Math.max(radius, slotWidth / 2) : radius + slotWidth + 8;
  const top = EDGE + radius + CROWN;
  const width = room.width - 2 * (beside + EDGE);
  const free = room.height - top - radius - rowHeight - (below ? rows * ROW : 0) - 2 * ROW;
  const height = Math.min(free, Math.max(1.2 * width, 50 * cast.servers.length));
  const margin = (free - height) / 3;
  const centre = { x: room.width / 2, y: top + margin + height / 2 };
  const pointOf = (i: number) => ({ x: pitch * (i + 0.5), y: room.height - margin - rowHeight + half });
  const narrowed = (place: Place): Place => ({ ...place, halfWidth: Math.min(place.halfWidth, pitch / 2 - 3) });
  return {
    places: [
      ...row.map((id, i) => (id === resource ? server(id, pointOf(i), radius) : narrowed(client(id, pointOf(i))))),
      ...spread(cast.servers, ring(cast.servers.length, false), centre, { width, height }, radius),
    ],
    centre,
    sizes: new Map(row.map((id) => [id, { width: Math.min(slotWidth, pitch - 4), height: rows * ROW }])),
  };
}

/** Clockwise from the top. Two or four servers are turned so that none hides another from the clients. */
function ring(count: number, clientsOnLeft: boolean): readonly Point[] {
  const turn = count === 4 ? -Math.PI / 4 : count === 2 && !clientsOnLeft ? -Math.PI / 2 : 0;
  return onUnitCircle(count, (i) => turn - Math.PI / 2 + (2 * Math.PI * i) / count);
}

/** Half a circle that is open to the left, with equal vertical distances. */
function arc(count: number): readonly Point[] {
  return onUnitCircle(count, (i) => (count < 2 ? 0 : Math.asin((2 * i) / (count - 1) - 1)));
}

/** Stretched so that the points span -0.5 to 0.5 in each direction in which they differ. */
function onUnitCircle(count: number, angleOf: (i: number) => number): readonly Point[] {
  const angles = Array.from({ length: count }, (_, i) => angleOf(i));
  const [xs, ys] = [Math.cos, Math.sin].map((coordinate) => {
    const values = angles.map(coordinate);
    const [min, max] = [Math.min(...values), Math.max(...values)];
    return values.map((value) => (max - min < 1e-6 ? 0 : (value - min) / (max - min) - 0.5));
  });
  return angles.map((_, i) => ({ x: xs![i]!, y: ys![i]! }));
}

function spread(ids: readonly NodeId[], points: readonly Point[], centre: Point, size: Size, radius: number): Place[] {
  const [width, height] = [Math.max(0, size.width), Math.max(0, size.height)];
  return ids.map((id, i) =>
    server(id, { x: centre.x + points[i]!.x * width, y: centre.y + points[i]!.y * height }, radius),
  );
}
