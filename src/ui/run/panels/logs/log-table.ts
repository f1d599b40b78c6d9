/** The newest entries of all logs as plain rows, for worksheets. */
import type { ProtocolStrings } from '#model/protocol-strings.ts';
import type { LogCell, LogPanel, Panel } from '#model/panels/panels.ts';
import { cellAt, columnsOf } from './columns.ts';

export interface LogEntry extends Pick<LogCell, 'epoch' | 'label'> {
  readonly epochText: string;
  /** The state as the node itself knows it. Entries that will be overwritten are deliberately not marked. */
  readonly state: 'unsynced' | 'local' | 'committed';
}

export interface LogRows {
  readonly title: string;
  /** The protocol's name for `epochText`, or null if entries have their own identifier, such as a zxid. */
  readonly epochWord: string | null;
  readonly indices: readonly number[];
  readonly rows: readonly { readonly node: string; readonly entries: readonly (LogEntry | 'snapshot' | null)[] }[];
}

const MOST_COLUMNS = 12;
const STATES = {
  unsynced: 'unsynced',
  local: 'local',
  doomed: 'local',
  committed: 'committed',
  applied: 'committed',
} as const;

/** Returns null if the protocol has no log, or has one per group of servers, which a single table cannot show. */
export function findOnlyLogs(panels: readonly Panel[]): LogPanel | null {
  const logs = panels.filter((panel) => panel.type === 'logs');
  return logs.length === 1 ? logs[0]! : null;
}

export function epochWordOf({ rows }: LogPanel, { epoch }: ProtocolStrings): LogRows['epochWord'] {
  return rows.some(({ cells }) => cells[0]?.corner !== undefined) ? null : epoch;
}

export function logsAmong(panels: readonly Panel[], protocolStrings: ProtocolStrings): LogRows | null {
  const panel = findOnlyLogs(panels);
  if (panel === null) return null;
  const { title, rows, firstIndex = 1 } = panel;
  const last = Math.max(1, columnsOf(rows).last);
  const length = Math.min(last, MOST_COLUMNS);
  const indices = Array.from({ length }, (_, i) => last - length + 1 + i);
  return {
    title,
    epochWord: epochWordOf(panel, protocolStrings),
    indices: indices.map((index) => index - 1 + firstIndex),
    rows: rows.map((row) => ({
      node: row.node,
      entries: indices.map((index) => {
        const cell = cellAt(row, index);
        if (cell === null) return index <= (row.snapshot?.index ?? 0) ? 'snapshot' : null;
        const { epoch, label, corner, state } = cell;
        return { epoch, label, epochText: corner ?? protocolStrings.epochText(epoch), state: STATES[state] };
      }),
    })),
  };
}
