/** Corrects the picture of a log that has lost committed entries, which it would otherwise show as the winners. */
import type { LogCell, LogPanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';

interface LostCommits {
  /** The server whose log the cluster goes on with. */
  readonly heir: NodeId;
  /** The heir has yet to impose its log, so neither entry has lost. */
  readonly isTentative?: boolean;
  /** Whether the heir ought to have the entry that was first committed at this index, but does not. */
  readonly isLost: (index: number) => boolean;
  readonly hasCommitted: (node: NodeId, cell: LogCell) => boolean;
  /** The label of the lost entry, if this server once had it. */
  readonly formerLabel: (node: NodeId, index: number) => string | undefined;
}

export function markLostCommits(
  panel: LogPanel,
  { heir, isTentative, isLost, hasCommitted, formerLabel }: LostCommits,
): LogPanel {
  const winners = panel.rows.find(({ node }) => node === heir)!.cells;
  const mark = (node: NodeId, cell: LogCell): LogCell => {
    if (!isLost(cell.index)) return cell;
    if (cell.decision !== undefined) return isTentative ? cell : { ...cell, isLostCommit: true };
    if (!winners.some(({ subject }) => subject === cell.subject)) return cell;
    return {
      ...cell,
      state: hasCommitted(node, cell) ? 'committed' : 'local',
      replaced: formerLabel(node, cell.index),
    };
  };
  return {
    ...panel,
    rows: panel.rows.map((row) => ({ ...row, cells: row.cells.map((cell) => mark(row.node, cell)) })),
  };
}
