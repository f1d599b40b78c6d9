/** The data of a table, which is shown as text or as a picture of tiles. */
import type { PanelBase, Severity, Statement, Tone } from './panel-base.ts';
import type { NodeId } from '#model/protocol.ts';

export interface TablePanel extends PanelBase {
  readonly type: 'table';
  readonly columns: readonly string[];
  readonly rows: readonly TableRow[];
  /** The text to show when there are no rows. */
  readonly empty: string;
  /** A table with a conclusion is a picture. It has one row per server, and each cell after the name is a large tile. */
  readonly conclusion?: Conclusion;
}

export interface TableRow {
  readonly node: NodeId | null;
  readonly cells: readonly (string | TableCell)[];
  /** How a picture labels the row's server. */
  readonly server?: { readonly tone: Tone | 'down'; readonly epoch: number | null; readonly role: string };
}

/** What follows from a picture, as an outside observer sees it. */
export interface Conclusion {
  readonly mood: Severity;
  readonly headline: string;
  readonly lines: readonly Statement[];
}

/** A cell that is highlighted or coloured by an epoch. */
export interface TableCell {
  readonly text: string;
  /** The text is the value of a field, not prose. */
  readonly code?: boolean;
  readonly mood?: Severity;
  readonly epoch?: number | null;
  /** How a picture draws the cell. `description` is for tooltips and screen readers. Without a tile, the cell is grey. */
  readonly tile?: {
    /** See `MatrixCell`. */
    readonly state: 'accepted' | 'learned' | 'doomed';
    readonly decision?: string | undefined;
    readonly subject?: string | undefined;
    readonly corner?: string;
    readonly description: string;
  };
}
