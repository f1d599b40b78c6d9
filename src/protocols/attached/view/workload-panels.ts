/** The panels of a workload: what the run has cost, and which server still lacks what. */
import { entriesOf } from '#base/persistent-map.ts';
import type { Panel, TableCell, TablePanel } from '#model/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Call } from '#protocols/attached/verify/calls.ts';
import type { CounterMemory } from '#protocols/attached/verify/counter.ts';
import { endOf, type Logs } from '#protocols/attached/verify/kafka.ts';
import { figuresOf, type Figures, type Observed } from '#protocols/attached/verify/observer.ts';
import type { SetMemory } from '#protocols/attached/verify/set.ts';
import { printJson } from '#protocols/attached/node/json.ts';
import type { WorkloadWords } from '#protocols/attached/strings/workload-types.ts';

type Cells = TablePanel['rows'][number]['cells'];
type LackingWords = WorkloadWords['lacking'];

const SHOWN = 8;

export function workloadPanels(observed: Observed, words: WorkloadWords): readonly Panel[] {
  const { title, empty, columns } = words.figures;
  const rows = figureTexts(figuresOf(observed), words).map((cells) => ({ node: null, cells }));
  const lacking = lackingPanel(observed, words.lacking);
  return [{ type: 'table', id: 'figures', title, empty, columns, rows }, ...(lacking === null ? [] : [lacking])];
}

/** Each with its name; none before the first operation. */
export function figureTexts(
  { operations, messages, messagesPerOperation, ...latencies }: Figures,
  { figures: words }: WorkloadWords,
): readonly (readonly [name: string, value: string])[] {
  if (messagesPerOperation === null) return [];
  const { begun, ok, fail, unknown } = operations;
  return [
    [words.names.operations, words.operations(begun, ok, fail, unknown)],
    [words.names.messages, words.messages(messages, messagesPerOperation)],
    ...(['latency', 'stableLatency'] as const).flatMap((name) => {
      const spread = latencies[name];
      return spread === null ? [] : [[words.names[name], words.spread(spread.median, spread.max)] as const];
    }),
  ];
}

/** null: the workload promises nothing for the end. */
function lackingPanel({ workload, memory, programs }: Observed, words: LackingWords): TablePanel | null {
  const panel = (columns: readonly string[], isEmpty: boolean, cellsOf: (server: NodeId) => Cells): TablePanel => {
    const rows = isEmpty ? [] : programs.map((node) => ({ node, cells: [node, ...cellsOf(node)] }));
    return {
      type: 'table',
      id: 'lacking',
      title: words.title,
      empty: words.empty,
      columns: [words.server, ...columns],
      rows,
    };
  };
  const ofRead = <R extends { readonly call: Call }>(read: R | undefined, lacks: (read: R) => TableCell): Cells =>
    read === undefined
      ? [{ text: words.notRead, mood: 'muted' }, '']
      : [words.read(read.call.op, read.call.at), lacks(read)];
  if (workload === 'broadcast' || workload === 'g-set') {
    const { acknowledged, lastReads } = memory as SetMemory;
    return panel(words.columns, acknowledged === null, (server) =>
      ofRead(lastReads[server], ({ missing }) => listCell(missing, ({ value }) => printJson(value), words)),
    );
  }
  if (workload === 'g-counter' || workload === 'pn-counter') {
    const { acknowledged, lastReads } = memory as CounterMemory;
    return panel(words.columns, acknowledged === null, (server) =>
      ofRead(lastReads[server], ({ value, sum, isPossible }) =>
        isPossible ? { text: words.nothing, mood: 'good' } : { text: words.counter(value, sum), mood: 'warn' },
      ),
    );
  }
  if (workload !== 'kafka') return null;
  const logs = entriesOf(memory as Logs)
    .flatMap(([key, log]) => (endOf(log) === null ? [] : [{ key, end: endOf(log)!, polled: log.polled }]))
    .sort((a, b) => a.key.length - b.key.length || (a.key < b.key ? -1 : 1));
  return panel(words.pollColumns, logs.length === 0, (server) => {
    const behind = logs.filter(({ end, polled }) => end > (polled[server] ?? -Infinity));
    return [listCell(behind, ({ key, end }) => words.record(key, end), words)];
  });
}

function listCell<T>(missing: readonly T[], textOf: (one: T) => string, words: LackingWords): TableCell {
  if (missing.length === 0) return { text: words.nothing, mood: 'good' };
  return { text: words.values(missing.slice(0, SHOWN).map(textOf), Math.max(0, missing.length - SHOWN)), mood: 'warn' };
}
