/** The workload's panels: the run's statistics, and the values that each server is still missing. */
import { entriesOf } from '#base/persistent-map.ts';
import type { Panel, TableCell, TablePanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Call } from '#protocols/attached/verify/calls.ts';
import type { CounterMemory } from '#protocols/attached/verify/counter.ts';
import { endOf, type Logs } from '#protocols/attached/verify/kafka.ts';
import { figuresOf, type Figures, type Observed } from '#protocols/attached/verify/observer.ts';
import type { SetMemory } from '#protocols/attached/verify/set.ts';
import { printJson } from '#protocols/attached/node/json.ts';
import type { WorkloadStrings } from '#protocols/attached/strings/en-workloads.ts';

type Cells = TablePanel['rows'][number]['cells'];
type LackingStrings = WorkloadStrings['lacking'];

const SHOWN = 8;

export function workloadPanels(observed: Observed, strings: WorkloadStrings): readonly Panel[] {
  const { title, empty, columns } = strings.figures;
  const rows = figureTexts(figuresOf(observed), strings).map((cells) => ({ node: null, cells }));
  const lacking = lackingPanel(observed, strings.lacking);
  return [{ type: 'table', id: 'figures', title, empty, columns, rows }, ...(lacking === null ? [] : [lacking])];
}

/** Returns the statistics as pairs of name and value. The list is empty before the first operation. */
export function figureTexts(
  { operations, messages, messagesPerOperation, ...latencies }: Figures,
  { figures: strings }: WorkloadStrings,
): readonly (readonly [name: string, value: string])[] {
  if (messagesPerOperation === null) return [];
  const { begun, ok, fail, unknown } = operations;
  return [
    [strings.names.operations, strings.operations(begun, ok, fail, unknown)],
    [strings.names.messages, strings.messages(messages, messagesPerOperation)],
    ...(['latency', 'stableLatency'] as const).flatMap((name) => {
      const spread = latencies[name];
      return spread === null ? [] : [[strings.names[name], strings.spread(spread.median, spread.max)] as const];
    }),
  ];
}

/** Returns null if the workload has no final reads. */
function lackingPanel({ workload, memory, programs }: Observed, strings: LackingStrings): TablePanel | null {
  const panel = (columns: readonly string[], isEmpty: boolean, cellsOf: (server: NodeId) => Cells): TablePanel => {
    const rows = isEmpty ? [] : programs.map((node) => ({ node, cells: [node, ...cellsOf(node)] }));
    return {
      type: 'table',
      id: 'lacking',
      title: strings.title,
      empty: strings.empty,
      columns: [strings.server, ...columns],
      rows,
    };
  };
  const ofRead = <R extends { readonly call: Call }>(read: R | undefined, lacks: (read: R) => TableCell): Cells =>
    read === undefined
      ? [{ text: strings.notRead, mood: 'muted' }, '']
      : [strings.read(read.call.op, read.call.at), lacks(read)];
  if (workload === 'broadcast' || workload === 'g-set') {
    const { known, lastReads } = memory as SetMemory;
    return panel(strings.columns, known === null, (server) =>
      ofRead(lastReads[server], ({ missing }) => listCell(missing, ({ value }) => printJson(value), strings)),
    );
  }
  if (workload === 'g-counter' || workload === 'pn-counter') {
    const { acknowledged, lastReads } = memory as CounterMemory;
    return panel(strings.columns, acknowledged === null, (server) =>
      ofRead(lastReads[server], ({ value, sum, isPossible }) =>
        isPossible ? { text: strings.nothing, mood: 'good' } : { text: strings.counter(value, sum), mood: 'warn' },
      ),
    );
  }
  if (workload !== 'kafka') return null;
  const logs = entriesOf(memory as Logs)
    .flatMap(([key, log]) => (endOf(log) === null ? [] : [{ key, end: endOf(log)!, polled: log.polled }]))
    .sort((a, b) => a.key.length - b.key.length || (a.key < b.key ? -1 : 1));
  return panel(strings.pollColumns, logs.length === 0, (server) => {
    const behind = logs.filter(({ end, polled }) => end > (polled[server] ?? -Infinity));
    return [listCell(behind, ({ key, end }) => strings.record(key, end), strings)];
  });
}

function listCell<T>(missing: readonly T[], textOf: (one: T) => string, strings: LackingStrings): TableCell {
  if (missing.length === 0) return { text: strings.nothing, mood: 'good' };
  return {
    text: strings.values(missing.slice(0, SHOWN).map(textOf), Math.max(0, missing.length - SHOWN)),
    mood: 'warn',
  };
}
