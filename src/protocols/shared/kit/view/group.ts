/**
 * The view of a log that is embedded in another protocol. It takes projected records and events
 * (`kit/verify/group.ts`).
 */
import type { LogPanel, MatrixPanel } from '#model/panels/panels.ts';
import type { Fact, Plain } from '#model/protocol.ts';
import type { LegendEntry, LegendMark, MessageView, NodeView } from '#model/view.ts';
import type { Moment, NodeRecord } from '#model/world.ts';

/** How the embedding protocol formats its commands. */
export interface CommandTexts {
  /** The full text, as in `Application.text`. */
  readonly text: (command: Plain) => string;
  /** A label that fits in a cell, for example `x = 1`. */
  readonly label: (command: Plain) => string;
}

/** `P` is the panel type: a grid of logs for Raft and ZAB, or a matrix of slots for Multi-Paxos. */
export interface GroupView<G, M, D, O, P = LogPanel | MatrixPanel> {
  /** The `timer` in the result uses the log's own timer name. */
  node(record: NodeRecord<G, D>): NodeView;
  message(message: M): MessageView;
  /** The logs of all members. */
  logs(moment: Moment<G, M, D>, observed: O): P;
  /** See `View.decision`. */
  decision(fact: Fact): string | null;
  readonly legend: readonly LegendEntry[];
}

/** Omits learners from the legend, because a group has none. */
export function legendOfGroup(legend: { readonly [M in LegendMark]?: string }): readonly LegendEntry[] {
  return Object.entries(legend).flatMap(([mark, text]) =>
    mark === 'learning' ? [] : [{ mark: mark as LegendMark, text }],
  );
}

/** Identifies a decision by its slot number, for protocols that decide each slot once. */
export function slotDecided(fact: Fact): string | null {
  return fact.type === 'decides' ? String(fact.slot) : null;
}
