/**
 * The layout for servers in named groups. The first group controls the others and lies across the top, and the others
 * stand side by side below it, like racks. Clients are between the two, or on the left of a low stage. It is used for a
 * view with `Cluster.columnTitles`.
 */
import type { Box, Size } from '#base/geometry.ts';
import type { NodeId } from '#model/protocol.ts';
import { slotAt, type ColumnSizes } from './column-layout.ts';
import type { Slot } from '#ui/run/stage/geometry/free-space.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import { placementOf, type Placement } from '#ui/run/stage/geometry/layout.ts';
import { textWidth } from '#base/text-width.ts';

export interface GroupFrame extends Box {
  readonly title: string;
  /** The place of the title, which labels must not cover. */
  readonly titleBox: Box;
}

/** Sizes in px. `TITLE` is the height of a frame's title, and `CROWN` the further room that a leader needs. */
const [EDGE, GAP, TITLE, CROWN] = [4, 8, 17, 2];
const CLIENT = { halfWidth: 36, halfHeight: 14 } as const;
const MAX_CELL = { width: 250, height: 80 } as const;
const ROOMY_CELL_HEIGHT = 62;
/** In a narrow and tall cell, the label goes below its server. */
const STACKED_CELL = { maxWidth: 135, minHeight: 70 } as const;
/** A server is in the middle of its cell if that leaves this much room for its label. */
const MIN_LABEL_PX = 90;

export function layoutRacks(
  { width, height }: Size,
  clients: readonly NodeId[],
  [control = [], ...racks]: readonly (readonly NodeId[])[],
  titles: readonly string[],
  { radius: maxRadius, slot, top }: ColumnSizes,
): Placement & { readonly frames: readonly GroupFrame[] } {
  const rows = Math.max(...racks.map(({ length }) => length));
  const free = height - top - EDGE - 2 * TITLE - CROWN - GAP;
  const clientRow = 2 * CLIENT.halfHeight + slot.height / 2 + 2 * GAP;
  const isBeside = width > 1.1 * height && free < clientRow + (rows + 1) * ROOMY_CELL_HEIGHT;
  const side = isBeside ? Math.min(170, Math.max(104, 0.22 * width)) : 0;
  const room = { width: width - side - 2 * EDGE, height: free - (isBeside ? 0 : clientRow) };
  const cell = {
    width: Math.min(MAX_CELL.width, (room.width + GAP) / racks.length),
    height: Math.max(12, Math.min(MAX_CELL.height, room.height / (rows + 1))),
  };
  const total = cell.width * racks.length - GAP;
  const left = EDGE + side + (room.width - total) / 2;
  const margin = Math.max(0, room.height - (rows + 1) * cell.height) / 6;
  const controlTop = top + margin + TITLE + CROWN;
  const racksTop = height - EDGE - margin - rows * cell.height;
  const frames = [
    { left, right: left + total, top: top + margin, bottom: controlTop + cell.height },
    ...racks.map((_, i) => cellAt(left + i * cell.width, racksTop - TITLE, cell.width, TITLE + rows * cell.height)),
  ].map((box, i) => frameOf(box, titles[i]!));
  const slots = new Map<NodeId, Slot>();
  const pitch = (total + GAP) / control.length;
  const cells = [
    ...control.map((_, i) => cellAt(left + i * pitch, controlTop, pitch, cell.height)),
    ...racks.flatMap((rack, i) =>
      rack.map((_, j) => cellAt(left + i * cell.width, racksTop + j * cell.height, cell.width, cell.height)),
    ),
  ];
  const servers = [control, ...racks].flat().map((id, i) => placeServer(id, cells[i]!, maxRadius, slots));
  const spacing = Math.min(170, (isBeside ? height - top : width - 2 * EDGE) / clients.length);
  const label = isBeside
    ? { width: side - GAP, height: Math.min(slot.height, spacing - 2 * CLIENT.halfHeight - 6) }
    : { width: spacing - 4, height: slot.height / 2 };
  const between = (frames[0]!.bottom + racksTop - TITLE) / 2;
  const boxes = clients.map((id, i): Place => {
    const point = isBeside
      ? { x: EDGE + label.width / 2, y: Math.min(between, top + spacing / 2) + i * spacing }
      : { x: width / 2 + (i - (clients.length - 1) / 2) * spacing, y: between - label.height / 2 };
    const halfWidth = Math.min(CLIENT.halfWidth, label.width / 2);
    const place: Place = { id, ...point, shape: 'box', ...CLIENT, halfWidth };
    slots.set(id, slotAt(place, 'below', label));
    return place;
  });
  return { ...placementOf(servers, boxes, slots), frames };
}

function frameOf(box: Box, title: string): GroupFrame {
  const right = box.right - GAP;
  return {
    ...box,
    title,
    titleBox: { left: right - textWidth(title, 12), right, top: box.top + 3, bottom: box.top + TITLE },
  };
}

function cellAt(left: number, top: number, width: number, height: number): Box {
  return { left, top, right: left + width - GAP, bottom: top + height };
}

/** Puts a server and its label in a cell. The label is left out if it has no room. */
function placeServer(id: NodeId, cell: Box, maxRadius: number, slots: Map<NodeId, Slot>): Place {
  const [width, height] = [cell.right - cell.left, cell.bottom - cell.top];
  const isBelow = width < STACKED_CELL.maxWidth && height >= STACKED_CELL.minHeight;
  const radius = Math.max(5, Math.min(maxRadius, 0.2 * width, isBelow ? (height - 34) / 2 : 0.42 * height));
  const indent = Math.max(radius + 6, Math.min(width / 2, width - radius - MIN_LABEL_PX));
  const point = isBelow
    ? { x: cell.left + width / 2, y: cell.top + radius + 2 }
    : { x: cell.left + indent, y: cell.top + height / 2 - 1 };
  const place: Place = { id, ...point, shape: 'circle', halfWidth: radius, halfHeight: radius };
  const size = isBelow
    ? { width: width - 4, height: height - 2 * radius - 7 }
    : { width: width - indent - radius - 9, height };
  if (size.width >= 30 && size.height >= 14) slots.set(id, slotAt(place, isBelow ? 'below' : 'right', size));
  return place;
}
