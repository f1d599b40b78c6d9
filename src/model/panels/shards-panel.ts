/** A grid with one row per shard and one column per group. It shows where each key is, and how a transaction ended. */
import type { PanelBase, Severity } from './panel-base.ts';
import type { NodeId } from '#model/protocol.ts';

export interface ShardsPanel extends PanelBase {
  readonly type: 'shards';
  readonly groups: readonly ShardGroup[];
  readonly rows: readonly ShardRow[];
  /** One transaction between groups. A group that takes no part in it has null. */
  readonly transaction: {
    readonly label: string;
    readonly remark: string;
    readonly parts: readonly (TransactionPart | null)[];
  } | null;
  /** The transaction's row then keeps its room, so that the shards do not move between transactions. */
  readonly hasHadTransaction?: boolean;
  readonly empty: string;
}

export interface Remark {
  readonly text: string;
  readonly mood: Severity;
}

export interface ShardGroup {
  /** For example, 'g1' and 'group g1'. */
  readonly name: string;
  readonly label: string;
  /** The configuration that it has applied, such as 'configuration 2', or '#2' in a narrow column. */
  readonly config: { readonly text: string; readonly short: string };
  /** The epoch whose colour it has. */
  readonly epoch: number;
  /** The server that a click on the heading selects. */
  readonly node: NodeId;
  /** The heading is red if its remark is `bad`. */
  readonly remark: Remark | null;
}

export interface ShardRow {
  readonly label: string;
  /** One per group. It is null if the group has nothing to do with the shard. */
  readonly cells: readonly (ShardCell | null)[];
  /** The columns between which the shard is moving. */
  readonly move: { readonly from: number; readonly to: number } | null;
}

export interface ShardCell {
  /** `unavailable`: the group has the shard, but cannot commit a request. `moving`: it is arriving or leaving. */
  readonly state: 'served' | 'unavailable' | 'moving';
  /** The keys of prepared transactions come first. */
  readonly keys: readonly ShardKey[];
  /** The cell is red if its remark is `bad`. */
  readonly remark: Remark | null;
  /** The full description, for tooltips and screen readers. */
  readonly text: string;
}

export interface ShardKey {
  /** For example, 'a = 3', or 'a = 10 → 6' for a prepared write. */
  readonly text: string;
  /** A key is `prepared` if a transaction has prepared it without holding its lock. */
  readonly state: 'stored' | 'prepared' | 'locked';
}

/** A group's outcome, such as 'committed'. */
export interface TransactionPart extends Remark {
  /** For example, 'coordinator'. It may be empty. */
  readonly role: string;
}
