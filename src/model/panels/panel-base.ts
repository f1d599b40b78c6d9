/** The types that all kinds of panels share. */
import type { NodeId } from '#model/protocol.ts';

/**
 * What a node is doing. `leading` is drawn with a crown, `seeking` dashed, `following` with a ring, `learning` dotted
 * and `blocked` hatched.
 */
export type Tone = 'idle' | 'following' | 'seeking' | 'leading' | 'learning' | 'blocked';

/**
 * How a statement is emphasised. `good`: something holds. `warn`: it is waiting or at risk. `bad`: damage was done.
 * `muted`: it is less important.
 */
export type Severity = 'plain' | 'good' | 'warn' | 'bad' | 'muted';

/** A sentence in a panel, such as 'n3 cannot decide because …'. `source` cites the rule in the paper. */
export interface Statement {
  readonly node: NodeId | null;
  readonly mood: Severity;
  readonly text: string;
  readonly source?: string;
}

/** The fields that all kinds of panels have. */
export interface PanelBase {
  readonly id: string;
  readonly title: string;
  /** The title of a group of panels that are shown as one picture. Tables and statements without a drawing go to the State tab. */
  readonly tab?: string;
  /** A word such as `c1.2` in this panel is a value, and never the id of an operation. */
  readonly hasNoIds?: boolean;
}
