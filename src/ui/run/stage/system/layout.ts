/**
 * The layout of a whole system. Requests flow from left to right: clients, balancer, routers, and one row per shard. On a
 * narrow stage the clients are above the balancer.
 */
import { clamp } from '#base/numbers.ts';
import type { Box, Point, Size } from '#base/geometry.ts';
import type { NodeId } from '#model/protocol.ts';
import type { SystemView } from '#model/system-view.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import { placementOf, SMALL_TYPE, type Layout, type Room } from '#ui/run/stage/geometry/layout.ts';

/** A shard's box has its name on the left, its copies in the middle, and its state from `stateLeft` on. */
export interface RowBox extends Box {
  readonly copiesLeft: number;
  readonly stateLeft: number;
}

/** A zone's button. If the zone has a column of copies, a band runs down from the button to `bandBottom`. */
export interface ZoneBox extends Box {
  readonly zone: string;
  readonly bandBottom: number | null;
}

export interface SystemLayout extends Layout {
  readonly zones: readonly ZoneBox[];
  readonly isStacked: boolean;
  readonly titles: { readonly [column in keyof SystemView['titles']]?: Point };
  readonly rows: readonly RowBox[];
  /** Any router can call any shard, so their links meet at this point. */
  readonly junction: Point;
  readonly titleRow: Box;
}

/** Sizes in px. */
const EDGE = 8;
const TITLE = 20;
const ZONE_ROW = 26;
const LOW_ROW = 30;
const CARD_HEIGHT = 54;
const MAX = { width: 1_080, cardPitch: 84, rowPitch: 160, radius: 25 } as const;
/** The widths below which one client, or several, go above the balancer. */
const STACKED_BELOW = { one: 720, several: 600 } as const;
/** The height that the columns in front of the shards take if there is room. */
const FRONT_HEIGHT = 250;

const card = (id: NodeId, x: number, y: number, width: number, height: number): Place => ({
  id,
  x,
  y,
  shape: 'box',
  halfWidth: width / 2,
  halfHeight: height / 2,
});

/** The width and centre of each column, and the left edge of the shards. */
function columnsOf(width: number, isStacked: boolean) {
  const used = Math.min(width - 2 * EDGE, MAX.width);
  const front = clamp(used * (isStacked ? 0.2 : 0.135), 84, 120);
  const [router, shard] = [clamp(used * 0.1, 46, 92), Math.min(used * (isStacked ? 0.51 : 0.43), 440)];
  const gap = Math.max(0, used - (isStacked ? 1 : 2) * front - router - shard) / (isStacked ? 2.7 : 3.6);
  const clientsX = (width - used + front) / 2;
  const balancerX = isStacked ? clientsX : clientsX + front + 0.9 * gap;
  const routersX = balancerX + (front + router) / 2 + gap;
  return { front, router, shard, clientsX, balancerX, routersX, shardsLeft: routersX + router / 2 + 1.7 * gap };
}

/** Rows from this height on have room for the leader's crown. */
export const CROWNED_ROW = 46;

function layoutShards(
  shards: SystemView['shards'],
  { left, width, height }: Size & { readonly left: number },
  rowY: (index: number) => number,
) {
  const [copiesLeft, stateLeft] = [left + (width < 260 ? 26 : Math.min(width * 0.2, 84)), left + width * 0.68];
  const rows = shards.map((_, i): RowBox => {
    const [top, bottom] = [rowY(i) - height / 2, rowY(i) + height / 2];
    return { left, right: left + width, top, bottom, copiesLeft, stateLeft };
  });
  const count = shards[0]!.copies.length;
  const [step, crown] = [(stateLeft - copiesLeft) / count, height >= CROWNED_ROW ? 9 : 0];
  const largest = Math.max(MAX.radius, height / 5);
  const radius = clamp(Math.min((height - crown) / 2 - (crown > 0 ? 5 : 2), step / 2 - 2), 4, largest);
  // If there is room, the copies form a zigzag, so that the messages between them can be seen.
  const spare = (height - crown) / 2 - radius - 8;
  const zigzag = spare >= 8 && count > 2 ? spare : 0;
  const copies = shards.flatMap((row, i) =>
    row.copies.map(({ id }, j): Place => {
      const [x, y] = [copiesLeft + step * (j + 0.5), rowY(i) + crown / 2 + (j % 2 === 0 ? zigzag : -zigzag)];
      return { id, x, y, shape: 'circle', halfWidth: radius, halfHeight: radius };
    }),
  );
  return { rows, copies };
}

/** Each column of copies has the button of its zone above it. The zones without a copy follow on the right. */
function layoutZones({ zones, shards }: SystemView, rows: readonly RowBox[]): readonly ZoneBox[] {
  if (zones.length === 0) return [];
  const { copiesLeft, stateLeft, right, top } = rows[0]!;
  const columns = shards[0]!.copies.map(({ id }) => zones.find(({ nodes }) => nodes.includes(id))!.name);
  const others = zones.map(({ name }) => name).filter((name) => !columns.includes(name));
  const spread = (names: readonly string[], from: number, to: number, bandBottom: number | null) => {
    const step = (to - from) / names.length;
    const half = Math.min(step / 2 - 1, MAX.radius + 5);
    return names.map((zone, i): ZoneBox => {
      const x = from + step * (i + 0.5);
      return { zone, left: x - half, right: x + half, top: top - ZONE_ROW + 1, bottom: top - 3, bandBottom };
    });
  };
  return [...spread(columns, copiesLeft, stateLeft, rows.at(-1)!.bottom), ...spread(others, stateLeft, right, null)];
}

/** The height that the zones' buttons need. Without a cache above them, they share the row of the titles. */
const zoneRoomOf = ({ zones, cache }: SystemView): number =>
  zones.length === 0 ? 0 : ZONE_ROW - (cache === null ? TITLE : 0);

/** The height of a picture whose shards have this much each. */
export function heightFor(system: SystemView, pitch: number): number {
  const rows = system.shards.length + (system.cache === null ? 0 : 1);
  return TITLE + zoneRoomOf(system) + pitch * Math.max(rows, system.routers.length);
}

function titlesOf({ zones, cache }: SystemView, columns: ReturnType<typeof columnsOf>, row: RowBox, y: number) {
  const front = { clients: { x: columns.clientsX, y }, routers: { x: columns.routersX, y } };
  const isShared = zones.length > 0 && cache === null;
  if (isShared && row.copiesLeft - row.left < 50) return front;
  return { ...front, shards: { x: (row.left + (isShared ? row.copiesLeft : row.right)) / 2, y } };
}

export function layoutSystem(whole: Room, system: SystemView): SystemLayout {
  // Many shards need the hint's place.
  const isCrowded = whole.bottom - whole.top < TITLE + LOW_ROW * system.shards.length;
  const stage = isCrowded ? { ...whole, bottom: whole.height - 4, hasHint: false } : whole;
  const { width } = stage;
  const { clients, balancer, monitor, routers, cache, shards } = system;
  const isStacked = width < STACKED_BELOW[clients.length > 1 ? 'several' : 'one'];
  const columns = columnsOf(width, isStacked);
  const { front, router, shard, clientsX, balancerX, routersX, shardsLeft } = columns;
  const zoneRoom = zoneRoomOf(system);
  const room = Math.max(60, stage.bottom - stage.top - TITLE - zoneRoom);
  const rowCount = shards.length + (cache === null ? 0 : 1);
  const block = Math.min(room, Math.max(FRONT_HEIGHT, rowCount * MAX.rowPitch));
  const top = stage.top + TITLE + zoneRoom + (room - block) / 2;
  const middle = top + block / 2;
  const spread = (count: number, index: number, pitch: number) => middle + (index - (count - 1) / 2) * pitch;
  const column = (
    cards: readonly { readonly id: NodeId }[],
    x: number,
    cardWidth: number,
    most = CARD_HEIGHT,
  ): Place[] => {
    const pitch = Math.min(MAX.cardPitch, block / cards.length);
    const cardHeight = Math.min(most, pitch - 4);
    return cards.map(({ id }, i) => card(id, x, spread(cards.length, i, pitch), cardWidth, cardHeight));
  };
  const frontHeight = Math.min(CARD_HEIGHT, block / 3 - 8);
  const share = front / clients.length;
  const userHeight = clients.length > 1 ? Math.min(30, frontHeight) : frontHeight;
  const users = isStacked
    ? clients.map(({ id }, i) =>
        card(id, clientsX - front / 2 + share * (i + 0.5), top + userHeight / 2, share - 2, userHeight),
      )
    : column(clients, clientsX, front, clients.length === 1 ? CARD_HEIGHT + 12 : CARD_HEIGHT);
  const pitch = Math.min(rowCount === 1 ? 1.4 * MAX.rowPitch : MAX.rowPitch, block / rowCount);
  const rowHeight = pitch - clamp(pitch * 0.12, 2, 10);
  const rowY = (index: number) => spread(rowCount, index + rowCount - shards.length, pitch);
  const { rows, copies } = layoutShards(shards, { left: shardsLeft, width: shard, height: rowHeight }, rowY);
  const servers = [
    card(balancer.id, balancerX, middle, front, frontHeight),
    ...column(routers, routersX, router),
    ...(cache === null
      ? []
      : [card(cache.id, shardsLeft + shard / 2, rowY(-1) - zoneRoom, shard, Math.min(rowHeight, CARD_HEIGHT))]),
    ...copies,
    card(monitor.id, balancerX, top + block - frontHeight / 2, front, frontHeight),
  ];
  const titleY = top - zoneRoom - 12;
  const titles = titlesOf(system, columns, rows[0]!, titleY);
  return {
    ...stage,
    ...placementOf(servers, users),
    type: stage.type.isLarge ? SMALL_TYPE : stage.type,
    tagWidth: 0,
    crown: 0,
    isStacked,
    titleRow: { left: 0, right: width, top: top - zoneRoom - TITLE, bottom: top - zoneRoom },
    titles: isStacked ? titles : { ...titles, balancer: { x: balancerX, y: titleY } },
    zones: layoutZones(system, rows),
    rows,
    junction: { x: routersX + router / 2 + 0.45 * (shardsLeft - routersX - router / 2), y: middle },
  };
}
