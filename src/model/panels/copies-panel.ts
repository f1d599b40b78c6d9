/** A panel that shows the servers' copies of each key side by side, and the updates that were lost. */
import type { PanelBase, Statement } from './panel-base.ts';
import type { NodeId } from '#model/protocol.ts';

export interface CopiesPanel extends PanelBase {
  readonly type: 'copies';
  readonly lines: readonly Statement[];
  /** The heading of the column of keys. */
  readonly corner: string;
  readonly servers: readonly CopiesHeading[];
  /** Each row has one copy per server, which is null if the key does not belong there. */
  readonly rows: readonly {
    readonly key: string;
    readonly kind: string;
    readonly copies: readonly (ShownCopy | null)[];
  }[];
  readonly losses: readonly Losses[];
  readonly empty: string;
}

/** A server, or the title of another place, such as a backup. `remark` is shown below it, such as 'clock +5000 ms'. */
export type CopiesHeading = { readonly remark: string | null } & (
  | { readonly node: NodeId; readonly isDown: boolean; readonly isLeader?: boolean }
  | { readonly title: string }
);

/** A box below the table. It is left out if it has no items. */
export interface Losses {
  readonly title: string;
  readonly items: readonly { readonly label: string; readonly text: string }[];
}

export interface ShownCopy {
  readonly values: readonly CopyValue[];
  /** Metadata, such as the timestamp or the version vector, one item per line. */
  readonly details: readonly string[];
  /** Says how many updates the server has not received yet, or is null if it has them all. */
  readonly lag: string | null;
}

export interface CopyValue {
  readonly text: string;
  /** An index into the palette, or null for a placeholder such as 'deleted'. */
  readonly colour: number | null;
  /** The version that wrote the value, such as 'n2:1'. */
  readonly version?: string;
}
