/**
 * The layout for replica groups, which stand side by side in frames below the clients. If the first group, which controls
 * the others, is a single server, it stands between the clients instead. It is used for `Cluster.areReplicaGroups`.
 */
import type { Box } from '#base/geometry.ts';
import { textWidth } from '#base/text-width.ts';
import type { NodeId } from '#model/protocol.ts';
import { bodyOf, outlineOf, slotBeside, type Slot } from '#ui/run/stage/geometry/free-space.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import { areaOf, placementOf, rowHeightOf, type Layout, type Room } from '#ui/run/stage/geometry/layout.ts';
import type { GroupFrame } from './rack-layout.ts';

/** Sizes in px. `TAG` is the width of a server's tag, and `TITLE` the height of a frame's title. */
const [EDGE, TAG, TITLE] = [8, 74, 20];

/** `top` and `gaps` are shares of the stage, and `across` and `down` limit the radius to shares of a frame. */
const SINGLE = { top: 0.52, gaps: 0.3, radius: 46, across: 0.4, down: 0.3 } as const;
const REPLICATED = { top: 0.33, gaps: 0.18, radius: 38, across: 0.15, down: 0.15 } as const;

export function layoutGroups(
  room: Room,
  clients: readonly NodeId[],
  columns: readonly (readonly NodeId[])[],
  titles: readonly string[],
): Layout & { readonly frames: readonly GroupFrame[] } {
  const { width, top, bottom } = room;
  const first = columns[0]!.length === 1 ? 1 : 0;
  const groups = columns.slice(first);
  const largest = Math.max(...groups.map(({ length }) => length));
  const shares = largest === 1 ? SINGLE : REPLICATED;
  const gap = (width * shares.gaps) / groups.length;
  const frameWidth = (width - 2 * EDGE + gap) / groups.length - gap;
  const frameTop = top + (bottom - top) * shares.top;
  const fitting = Math.min(shares.radius, shares.across * frameWidth, shares.down * (bottom - frameTop));
  const radius = fitting * Math.min(1, 4 / largest);
  const crown = Math.round(6 + 0.32 * radius);
  const frames = groups.map((_, index): GroupFrame => {
    const [left, title] = [EDGE + index * (frameWidth + gap), titles[first + index]!];
    const right = left + EDGE + textWidth(title, 13);
    const titleBox = { left: left + EDGE, right, top: frameTop + 4, bottom: frameTop + TITLE };
    return { left, right: left + frameWidth, top: frameTop, bottom: bottom - 4, title, titleBox };
  });
  const y = top + crown + radius;
  const servers = [
    ...(first === 1 ? [circleAt(columns[0]![0]!, width / 2, y, radius)] : []),
    ...groups.flatMap((group, index) => placeInFrame(group, frames[index]!, radius, crown)),
  ];
  const cards = placeClients(room, clients, y - crown / 2, radius);
  const distances = servers.flatMap((a, index) =>
    servers.slice(0, index).flatMap((b) => (Math.abs(a.y - b.y) < TITLE ? [Math.abs(a.x - b.x)] : [])),
  );
  const tagWidth = Math.min(TAG, frameWidth, ...distances.map((distance) => distance - 2));
  const taken = [...servers, ...cards].flatMap((place) => outlineOf(place, crown, tagWidth));
  const slots = slotsFor(room, servers, crown, [...taken, ...frames.map(({ titleBox }) => titleBox)]);
  return { ...room, ...placementOf(servers, cards, slots), frames, crown, tagWidth, hasDetours: true };
}

function circleAt(id: NodeId, x: number, y: number, radius: number): Place {
  return { id, x, y, shape: 'circle', halfWidth: radius, halfHeight: radius };
}

/** The first server is at the top of an ellipse that fills the frame. */
function placeInFrame(group: readonly NodeId[], frame: GroupFrame, radius: number, crown: number): readonly Place[] {
  const x = (frame.left + frame.right) / 2;
  if (group.length === 1) return [circleAt(group[0]!, x, (frame.top + frame.bottom + crown / 2) / 2, radius)];
  const angles = group.map((_, index) => (2 * Math.PI * index) / group.length);
  const top = frame.titleBox.right > x - crown ? frame.titleBox.bottom : frame.top + 6;
  const [highest, lowest] = [top + crown + radius, frame.bottom - radius - 10];
  const across = 0.95 * (x - frame.left - radius);
  const down = (lowest - highest) / (1 - Math.min(...angles.map(Math.cos)));
  return angles.map((angle, index) =>
    circleAt(group[index]!, x - across * Math.sin(angle), highest + down * (1 - Math.cos(angle)), radius),
  );
}

/** The clients fill the top row from both ends, and leave room for a server in the middle. */
function placeClients(
  { width, top, type }: Room,
  clients: readonly NodeId[],
  middle: number,
  radius: number,
): readonly Place[] {
  const side = width / 2 - EDGE - Math.max(radius, TAG / 2);
  const pitch = Math.min(Math.max(136, 8.5 * type.main), 0.31 * width, side / Math.ceil(clients.length / 2));
  const halfHeight = Math.min(34, Math.max(26, radius));
  const y = Math.max(middle, top + halfHeight);
  return clients.map((id, index): Place => {
    const x = EDGE + pitch * (Math.floor(index / 2) + 0.5) - 2;
    return { id, x: index % 2 === 0 ? x : width - x, y, shape: 'box', halfWidth: pitch / 2 - 2, halfHeight };
  });
}

/** A server gets a slot for its notes, such as its clock's speed, if there is room. */
function slotsFor(room: Room, servers: readonly Place[], crown: number, taken: readonly Box[]): Layout['slots'] {
  const size = { width: 8 * room.type.small + 16, height: rowHeightOf(room.type) };
  const slots = new Map<NodeId, Slot>();
  for (const place of servers) {
    const slot = slotBeside([place, bodyOf(place, crown)], size, [...taken, ...slots.values()], areaOf(room), []);
    if (slot !== undefined) slots.set(place.id, slot);
  }
  return slots;
}
