import type { PanelBase, Statement, Tone } from './panel-base.ts';
import type { Millis, NodeId } from '#model/protocol.ts';

/** The timeline of one transaction, election or handover, with one lane per node. */
export interface LanesPanel extends PanelBase {
  readonly type: 'lanes';
  /** See `LogCell.subject`. */
  readonly subject?: string | undefined;
  /** Tells it apart from the run's other transactions, if there are any. `epoch` gives it its colour. */
  readonly identity?: { readonly name: string; readonly command: string; readonly epoch: number };
  /** The main picture shows it below the first one. */
  readonly isCompanion?: boolean;
  readonly from: Millis;
  /** The displayed moment, or the end of the transaction if it has finished. */
  readonly to: Millis;
  readonly lanes: readonly Lane[];
  /** The time at which the outcome was fixed, whether or not any node knew it. */
  readonly decision: { readonly at: Millis; readonly outcome: 'commit' | 'abort'; readonly text: string } | null;
  /** A participant cannot learn the outcome until a fault ends. */
  readonly blocked?: boolean;
  readonly lines: readonly Statement[];
}

export interface Lane {
  readonly node: NodeId;
  /** For example, 'coordinator' or 'participant'. */
  readonly role: string;
  readonly tone: Tone | 'down';
  readonly spans: readonly Span[];
  /** The locks that the node holds or waits for, drawn below the spans. */
  readonly locks: readonly {
    readonly from: Millis;
    readonly to: Millis | null;
    readonly state: 'held' | 'waiting';
    readonly label: string;
    readonly text: string;
  }[];
  readonly marks: readonly LaneMark[];
}

/** `to` is null while the span is in progress. An `inDoubt` span is drawn as growing. */
export interface Span {
  readonly from: Millis;
  readonly to: Millis | null;
  readonly kind: 'working' | 'inDoubt' | 'committable' | 'abortable' | 'committed' | 'aborted' | 'down';
  /** Set if the label is about a lock that transactions compete for. */
  readonly lock?: 'held' | 'waiting';
  readonly label: string;
  readonly text: string;
}

/**
 * `forced` and `unforced` are log records. `yes`, `no` and `readOnly` are votes. `heuristic` is an operator's decision,
 * and `damage` is one that turned out wrong.
 */
export interface LaneMark {
  readonly at: Millis;
  readonly kind: 'forced' | 'unforced' | 'lost' | 'yes' | 'no' | 'readOnly' | 'heuristic' | 'damage';
  readonly label: string;
  readonly text: string;
}
