/** Where everything on the stage is. Lengths are in the units of the stage's SVG, which `Room.scale` turns into px. */
import type { Box, Line, Point, Size } from '#base/geometry.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Slot } from './free-space.ts';
import type { Place } from './lane.ts';

/** The font sizes of the stage. Text that is too long shrinks to `min`, and is then cut. */
export interface Type {
  readonly main: number;
  readonly small: number;
  readonly min: number;
  readonly isLarge: boolean;
}

/** The stage before anything is placed on it. Nodes and labels stay between `top` and `bottom`. */
export interface Room extends Size {
  readonly scale: number;
  readonly top: number;
  readonly bottom: number;
  readonly type: Type;
  readonly hasHint: boolean;
}

export interface Placement {
  readonly servers: readonly Place[];
  readonly clients: readonly Place[];
  readonly places: { readonly [id: NodeId]: Place };
  /** The space for each node's values and notes. A node without room for them has none. */
  readonly slots: ReadonlyMap<NodeId, Slot>;
}

/** The part of the stage that one side of a partition occupies. */
export interface Ground {
  readonly left: number;
  readonly right: number;
  readonly nodes: readonly NodeId[];
}

/** A straight tear at any angle, between two sides whose servers keep their places. */
export interface Tear {
  /** Both ends lie outside the stage. */
  readonly line: Line;
  /** Half its width. */
  readonly reach: number;
  /** The nodes to the left of the line, and those to its right. */
  readonly sides: readonly (readonly NodeId[])[];
}

export interface Layout extends Room, Placement {
  /** The widest tag that fits under every server. With 0, a tag's text goes into the server's slot. */
  readonly tagWidth: number;
  /** The height that is kept free above a server for its crown. */
  readonly crown: number;
  /** From left to right. It is absent if the nodes keep their places during a partition. */
  readonly grounds?: readonly Ground[];
  readonly tear?: Tear;
  /** The servers that stand apart. Like clients, they go with the side of a drawn line on which they are. */
  readonly spares?: readonly NodeId[];
  /** The names in the servers' circles, if the arrangement shortens them itself. */
  readonly labels?: ReadonlyMap<NodeId, string>;
  /** The boxes of the sites, which a counter avoids if it can. */
  readonly enclosures?: readonly Box[];
  /** Routes go around other servers, as they always do on `grounds`. */
  readonly hasDetours?: true;
  /** The control point of the route between two nodes, if the arrangement bends it. */
  readonly via?: (a: Place, b: Place) => Point | undefined;
  /** The possible places for a node's counter, if the arrangement chooses them. The cost is in px of distance. */
  readonly counterPlaces?: (layout: Layout, node: Place, size: Size) => readonly { box: Box; cost: number }[];
  /** The nodes slide to their new places when this changes. */
  readonly formation?: string;
}

export const AUDIENCE_TYPE: Type = { main: 18, small: 13.5, min: 10.5, isLarge: true };
const LARGE_TYPE: Type = { main: 16, small: 12.5, min: 10.5, isLarge: true };
export const SMALL_TYPE: Type = { main: 13, small: 11, min: 9.5, isLarge: false };

/** The height of the scenario's title in px. */
const TITLE_PX = 44;
const NOTICE_PX = 22;
/** A larger stage shows this one magnified. */
const FULL_SIZE = { width: 864, height: 572 } as const;
/** A presentation magnifies the smallest stage that has room for all roles, message names and counters. */
const AUDIENCE = { width: 700, height: 450, minScale: 0.85 } as const;

export function roomOf({ width, height }: Size, forAudience: boolean): Room {
  const scaleFor = (size: Size): number => Math.min(width / size.width, height / size.height);
  const isMagnified = forAudience && scaleFor(AUDIENCE) >= AUDIENCE.minScale;
  const scale = isMagnified ? scaleFor(AUDIENCE) : Math.max(1, scaleFor(FULL_SIZE));
  const isLarge = width >= 700 && height >= 460;
  const hasHint = height >= 320 && !forAudience;
  return {
    width: width / scale,
    height: height / scale,
    scale,
    top: TITLE_PX / scale,
    bottom: (height - (hasHint ? (isLarge ? 32 : 26) : 4)) / scale,
    type: isMagnified ? AUDIENCE_TYPE : isLarge ? LARGE_TYPE : SMALL_TYPE,
    hasHint,
  };
}

/** Keeps a line free below the drawing. Where the hint has one already, `bottom` does not change. */
export function withNoticeLine(room: Room): Room {
  const height = room.height - NOTICE_PX / room.scale;
  return { ...room, height, bottom: Math.min(room.bottom, height - 4 / room.scale) };
}

export function areaOf({ width, top, bottom }: Room): Box {
  return { left: 0, right: width, top, bottom };
}

export function placementOf(
  servers: readonly Place[],
  clients: readonly Place[],
  slots: Placement['slots'] = new Map(),
): Placement {
  return { servers, clients, slots, places: Object.fromEntries([...servers, ...clients].map((one) => [one.id, one])) };
}

/** The height of one row of values in a slot. */
export const rowHeightOf = ({ main }: Type): number => main + 12;

/** Half the width of a tear, with its jagged edges. */
export const tearReachOf = ({ isLarge }: Type): number => (isLarge ? 19 : 13);
