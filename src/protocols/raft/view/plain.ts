/** Raft's pictures during the introduction, which does not explain terms, most roles, or what each server knows. */
import type { LogPanel } from '#model/panels/panels.ts';
import type { NodeSummary } from '#model/stage-view.ts';
import { INTRODUCTION } from '#model/story/guide.ts';
import type { Topics } from '#model/view.ts';
import type { ServerState } from '#protocols/raft/node/state.ts';
import type { ViewStrings } from '#protocols/raft/strings/en-view.ts';
import type { RaftObserved } from '#protocols/raft/verify/observer.ts';
import type { RaftMoment } from '#protocols/raft/verify/records.ts';
import { logsPanel } from './panels.ts';

export function isForBeginners(topics: Topics | undefined): boolean {
  return topics?.[0] === INTRODUCTION;
}

/** `label` is the word for the copies that a leader has heard of, which may be fewer than the logs show. */
export function plainSummary(summary: NodeSummary, { role }: ServerState, label: string): NodeSummary {
  const { counter } = summary;
  return {
    ...summary,
    detail: '',
    ...(role !== 'leader' && { role: '' }),
    ...(counter?.unit === 'ack' && { counter: { ...counter, label, pending: [] } }),
  };
}

/** Every copy of a committed entry is drawn as committed, even if its server has not heard that yet. */
export function plainLogs(moment: RaftMoment, observed: RaftObserved, strings: ViewStrings): LogPanel {
  const panel = logsPanel(moment, observed, strings);
  const rows = panel.rows.map((row) => ({
    ...row,
    epoch: null,
    incoming: [],
    cells: row.cells.map(({ index, epoch, label, text, decision }) => ({
      ...{ index, epoch, label, text },
      corner: '',
      state: decision === undefined ? ('local' as const) : ('committed' as const),
    })),
  }));
  return { ...panel, isPlain: true, rows };
}
