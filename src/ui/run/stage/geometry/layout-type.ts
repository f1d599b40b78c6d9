import type { NodeId } from '#model/protocol.ts';
import type { Size } from '#ui/shared/drawing/size.ts';
import type { Slot } from './free-space.ts';
import type { Box } from './labels.ts';
import type { Place, Point } from './lane.ts';

export interface GroupFrame extends Box {
  readonly title: string;
  /** The place of the title, which labels must not cover. */
  readonly titleBox: Box;
}

/** Where everything on the stage is. All layouts produce this. */
export interface Layout extends Size {
  readonly servers: readonly Place[];
  readonly clients: readonly Place[];
  readonly places: { readonly [id: NodeId]: Place };
  readonly centre: Point;
  /** The radius of a server's outer ring. */
  readonly radius: number;
  /** The size of an ordinary message's mark. */
  readonly mark: number;
  /** True on a small stage, which has no hint, shorter labels and a smaller font. */
  readonly compact: boolean;
  /** The width available for a client's text, in px. */
  readonly clientWidth: number;
  /** The places for the nodes' labels, if the layout reserves them. */
  readonly slots?: ReadonlyMap<NodeId, Slot>;
  readonly frames?: readonly GroupFrame[];
}
