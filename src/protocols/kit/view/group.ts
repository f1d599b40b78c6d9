/** How a log inside another protocol is shown. Records and moments are projected ones (`kit/verify/group.ts`). */
import type { LogPanel, MatrixPanel } from '#model/panels.ts';
import type { Fact, Plain } from '#model/protocol.ts';
import type { LegendEntry, LegendMark, MessageView, NodeView } from '#model/view.ts';
import type { Moment, NodeRecord } from '#model/world.ts';

/** How the embedder writes its commands. */
export interface CommandTexts {
  /** In full, as `Application.text` does. */
  readonly text: (command: Plain) => string;
  /** Short enough for a cell: `x←1`. */
  readonly label: (command: Plain) => string;
}

/** `P`: Raft and ZAB have a grid of logs, Multi-Paxos a matrix of slots. */
export interface GroupView<G, M, D, O, P = LogPanel | MatrixPanel> {
  /** `timer` is the log's own name for it. */
  node(record: NodeRecord<G, D>): NodeView;
  message(message: M): MessageView;
  /** The logs of all members. */
  logs(moment: Moment<G, M, D>, observed: O): P;
  /** See `View.decision`. */
  decision(fact: Fact): string | null;
  readonly legend: readonly LegendEntry[];
}

/** A group has no learners, and no clients of its own. */
export function legendOfGroup(legend: { readonly [M in LegendMark]?: string }): readonly LegendEntry[] {
  return Object.entries(legend).flatMap(([mark, text]) =>
    mark === 'learning' || mark === 'client' ? [] : [{ mark: mark as LegendMark, text }],
  );
}

/** Where a slot is decided once, its number names the decision. */
export function slotDecided(fact: Fact): string | null {
  return fact.type === 'decides' ? String(fact.slot) : null;
}
