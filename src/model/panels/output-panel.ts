/** The panel of attached programs' logs. */
import type { PanelBase } from './panel-base.ts';
import type { NodeId } from '#model/protocol.ts';

/** The unmodified output of the nodes. */
export interface OutputPanel extends PanelBase {
  readonly type: 'output';
  readonly sources: readonly { readonly node: NodeId; readonly title: string; readonly lines: readonly OutputLine[] }[];
  readonly empty: string;
}

/** `seq` is the line's event. A line whose mood is not `plain` comes from the lab and not from the node. */
export interface OutputLine {
  readonly seq: number;
  readonly text: string;
  readonly mood: 'plain' | 'muted' | 'warn' | 'bad';
}
