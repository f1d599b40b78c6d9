/**
 * The layout for systems in layers, such as users, balancers and servers. Requests flow from left to right, or from top
 * to bottom on a narrow stage.
 */
import type { Size } from '#base/geometry.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Side, Slot } from '#ui/run/stage/geometry/free-space.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import { placementOf, type Placement } from '#ui/run/stage/geometry/layout.ts';

/** The largest sizes in px, for a server and for the labels of a node. They shrink if a layer is crowded. */
export interface ColumnSizes {
  readonly radius: number;
  readonly slot: Size;
  /** The space above the nodes. */
  readonly top: number;
}

const EDGE = 6;
const CLIENT = { halfWidth: 36, halfHeight: 14 } as const;
/** The largest distance between two layers, and between neighbours in a layer. */
const MAX_PITCH = { along: 340, across: 170 } as const;

export function layoutColumns(
  { width, height }: Size,
  clients: readonly NodeId[],
  columns: readonly (readonly NodeId[])[],
  { radius: maxRadius, slot, top }: ColumnSizes,
): Placement {
  const layers = [clients, ...columns].filter((layer) => layer.length > 0);
  const wide = width >= 130 * layers.length + 30 || width > 1.25 * height;
  const across = wide ? height - top - EDGE : width - 2 * EDGE;
  const pitchOf = ({ length }: readonly NodeId[]) => Math.min(MAX_PITCH.across, across / length);
  const along = (wide ? width : height - top) / layers.length;
  const radiusOf = (layer: readonly NodeId[]) =>
    Math.max(5, Math.min(maxRadius, 0.42 * pitchOf(layer), (wide ? 0.21 : 0.27) * along));
  const lastRadius = radiusOf(layers.at(-1)!);
  const labelWidth = Math.min(slot.width, wide ? width / (layers.length + 0.7) : slot.width);
  const [start, end] = wide
    ? [EDGE + labelWidth / 2, width - EDGE - labelWidth - lastRadius - 7]
    : [top + CLIENT.halfHeight + slot.height / 2, height - EDGE - slot.height - lastRadius - 4];
  const step = Math.min(MAX_PITCH.along, Math.max(0, end - start) / Math.max(1, layers.length - 1));
  const first = (start + end - step * (layers.length - 1)) / 2;
  const slots = new Map<NodeId, Slot>();
  const places = layers.flatMap((layer, depth) => {
    const [pitch, radius, isLast] = [pitchOf(layer), radiusOf(layer), depth === layers.length - 1];
    return layer.map((id, i): Place => {
      const offset = (wide ? top : EDGE) + across / 2 + (i - (layer.length - 1) / 2) * pitch;
      const point = wide ? { x: first + depth * step, y: offset } : { x: offset, y: first + depth * step };
      const place: Place =
        layer === clients
          ? { id, ...point, shape: 'box', ...CLIENT, halfWidth: Math.min(CLIENT.halfWidth, wide ? 99 : pitch / 2 - 3) }
          : { id, ...point, shape: 'circle', halfWidth: radius, halfHeight: radius };
      const side = wide ? (isLast ? 'right' : 'below') : isLast ? 'below' : layer === clients ? 'above' : 'right';
      // The room on that side, up to the next node or the edge of the stage.
      const below = Math.min(pitch - 2 * place.halfHeight - 6, height - place.y - place.halfHeight - 4);
      const beside = Math.min(layer.length > 1 ? pitch - 2 * radius - 10 : width, width - place.x - radius - 7);
      const room = wide
        ? isLast
          ? { width: labelWidth, height: pitch - 1 }
          : { width: Math.min(labelWidth, step - 4), height: below }
        : { width: side === 'right' ? beside : pitch - 4, height: side === 'above' ? slot.height / 2 : slot.height };
      const size = { width: Math.min(slot.width, room.width), height: Math.min(slot.height, room.height) };
      if (size.width >= 36 && size.height >= 14) slots.set(id, slotAt(place, side, size));
      return place;
    });
  });
  return placementOf(
    places.filter(({ shape }) => shape === 'circle'),
    places.filter(({ shape }) => shape === 'box'),
    slots,
  );
}

export function slotAt({ x, y, halfWidth, halfHeight }: Place, side: Side, { width, height }: Size): Slot {
  const left = side === 'right' ? x + halfWidth + 7 : x - width / 2;
  const top = side === 'right' ? y - height / 2 : side === 'below' ? y + halfHeight + 4 : y - halfHeight - 4 - height;
  return { side, left, top, right: left + width, bottom: top + height };
}
