/** The sizes of the marks on a stage with sites. They all follow from the radius of a server. */
import type { Size } from '#base/geometry.ts';
import { rowHeightOf, SMALL_TYPE, type Room, type Type } from '#ui/run/stage/geometry/layout.ts';

export interface Sizes {
  readonly type: Type;
  readonly radius: number;
  readonly crown: number;
  /** The height that a tag takes below its server, or 0 if servers have no tags. */
  readonly tag: number;
  /** The height of a server's values, or 0 if they are not shown. */
  readonly slot: number;
  /** The distance between the centres of two neighbours, which leaves room for their messages. */
  readonly pitch: number;
  readonly client: Size;
  /** The space between a site's border and its contents. */
  readonly padding: number;
  readonly titleHeight: number;
  readonly titleFontSize: number;
  /** The shortest line between two sites on which messages can be followed. */
  readonly gap: number;
}

/** The radii from which servers have a tag, a roomy site around them, and the stage's usual type. */
export const MIN_RADIUS = { tagged: 17, roomy: 23, large: 29 } as const;
/** The narrowest tag that holds "term 1", with a gap to its neighbour. */
const TAG_PITCH = 50;

export function sizesFor(room: Room, radius: number, hasValues: boolean): Sizes {
  const hasTag = radius >= MIN_RADIUS.tagged;
  const isRoomy = radius >= MIN_RADIUS.roomy;
  const isLarge = radius >= MIN_RADIUS.large;
  const type = isLarge ? room.type : SMALL_TYPE;
  const card = { width: 6.6 * type.main, height: type.main + 2 * type.small + (type.isLarge ? 24 : 14) };
  const common = {
    type,
    radius,
    crown: Math.round(6 + 0.32 * radius),
    tag: hasTag ? 10 : 0,
    slot: hasValues && hasTag ? rowHeightOf(type) : 0,
    pitch: Math.max((isLarge ? 3.3 : 2.6) * radius, hasTag ? TAG_PITCH : 0),
  };
  if (isRoomy) {
    const gap = room.type.isLarge ? 110 : 56;
    return { ...common, client: card, padding: 16, titleHeight: 26, titleFontSize: type.main - 1, gap };
  }
  const client = { width: 2.6 * type.main, height: type.main + 10 };
  return { ...common, client, padding: 6, titleHeight: 13, titleFontSize: 11, gap: 26 };
}
