/** The panel of attached programs' logs. */
import type { PanelBase } from './panel-base.ts';
import type { NodeId } from './protocol.ts';

/** What nodes wrote, as it is. */
export interface OutputPanel extends PanelBase {
  readonly type: 'output';
  readonly sources: readonly { readonly node: NodeId; readonly title: string; readonly lines: readonly OutputLine[] }[];
  readonly empty: string;
}

/** `seq`: its event. Any mood but plain: the lab says it, not the node. */
export interface OutputLine {
  readonly seq: number;
  readonly text: string;
  readonly mood: 'plain' | 'muted' | 'warn' | 'bad';
}
