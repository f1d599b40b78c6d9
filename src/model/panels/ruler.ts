/** A panel that places items on a numeric scale, such as keys at their revisions. */
import type { NodeId } from '#model/protocol.ts';

export interface Ruler {
  readonly type: 'ruler';
  /** What the numbers represent, such as 'revision'. */
  readonly unit: string;
  /** The ticks from left to right. A `skipped` tick represents several numbers that have no items. */
  readonly ticks: readonly { readonly label: string; readonly kind: 'plain' | 'skipped' | 'latest' }[];
  readonly rows: readonly { readonly label: string; readonly items: readonly RulerItem[] }[];
  /** Shown below the ruler, or instead of it if there are no ticks. */
  readonly caption: string;
}

export interface RulerItem {
  /** The index of its tick. */
  readonly tick: number;
  readonly node: NodeId;
  /** The index of its client, which determines its colour. */
  readonly client: number;
  readonly label: string;
  readonly crowned: boolean;
  /** The full description, for tooltips and screen readers. */
  readonly text: string;
}
