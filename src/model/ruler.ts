/** A panel of things that stand at numbers on one scale, such as keys at their revisions. */
import type { NodeId } from './protocol.ts';

export interface Ruler {
  readonly type: 'ruler';
  /** What the numbers are: 'revision'. */
  readonly unit: string;
  /** From left to right. One that is `skipped` stands for several numbers at which nothing is. */
  readonly ticks: readonly { readonly label: string; readonly kind: 'plain' | 'skipped' | 'latest' }[];
  readonly rows: readonly { readonly label: string; readonly items: readonly RulerItem[] }[];
  /** Under the ruler; without ticks, in its place. */
  readonly caption: string;
}

export interface RulerItem {
  /** The index of its tick. */
  readonly tick: number;
  readonly node: NodeId;
  /** The place of its client among all, from 0: it gives the colour. */
  readonly client: number;
  readonly label: string;
  readonly crowned: boolean;
  /** In full, for the tooltip and the screen reader. */
  readonly text: string;
}
