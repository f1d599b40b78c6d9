/** The Programs tab: each process with its message counts, its reported state, and the end of its standard error. */
import { getOwn } from '#base/own.ts';
import type { OutputLine, OutputPanel } from '#model/panels/output-panel.ts';
import type { Panel, TableCell, TablePanel } from '#model/panels/panels.ts';
import type { World } from '#model/world.ts';
import { printJson } from '#protocols/attached/node/json.ts';
import type { Durable, Message, State } from '#protocols/attached/node/state.ts';
import type { ViewStrings } from '#protocols/attached/strings/en-view.ts';
import { clip } from './clip.ts';
import type { Line, Process, Processes } from './processes.ts';

const MOST_FIELDS = 12;
/** Maximum lengths, in characters. */
const LONGEST = { name: 30, value: 120 } as const;

type ByNode = Processes['byNode'];

export function programPanels(
  strings: ViewStrings,
): (world: World<State, Message, Durable>, processes: Processes) => readonly Panel[] {
  // The panels are cached, because they are requested for every frame but rarely change.
  const panels = new WeakMap<ByNode, readonly Panel[]>();
  const shown = new WeakMap<readonly Line[], readonly OutputLine[]>();
  const linesOf = (lines: readonly Line[]) =>
    shown.get(lines) ??
    shown
      .set(
        lines,
        lines.map((line) => outputLine(line, strings)),
      )
      .get(lines)!;
  return (world, { byNode }) => {
    if (!panels.has(byNode))
      panels.set(byNode, [...statePanels(byNode, strings), outputPanel(byNode, linesOf, strings)]);
    return [processPanel(world, byNode, strings), ...panels.get(byNode)!];
  };
}

function processPanel(world: World<State, Message, Durable>, byNode: ByNode, strings: ViewStrings): TablePanel {
  const { tab, processes } = strings.programs;
  const rows = Object.entries(byNode).map(([node, { received, sent, lines }]) => {
    const { state, status, boots } = world.nodes[node]!;
    const now = state?.kind === 'program' ? state : { received: 0, sent: 0 };
    const last = lines.at(-1);
    const text =
      status !== 'down'
        ? processes[status]
        : boots === 0
          ? processes.unborn
          : last?.kind === 'exit'
            ? processes.ended(clip(last.text, LONGEST.name))
            : processes.down;
    const mood = status === 'up' || boots === 0 ? 'plain' : status === 'paused' ? 'warn' : 'bad';
    const counts = [received + now.received, sent + now.sent, boots].map(String);
    return { node, cells: [node, { text, mood } satisfies TableCell, ...counts] };
  });
  return { type: 'table', id: 'processes', tab, title: processes.title, columns: processes.columns, rows, empty: '' };
}

function statePanels(byNode: ByNode, { programs: { tab, state: strings } }: ViewStrings): readonly TablePanel[] {
  const reporting = Object.entries(byNode).filter(([, { state }]) => state !== null);
  if (reporting.length === 0) return [];
  const all = [...new Set(reporting.flatMap(([, { state }]) => Object.keys(state!)))];
  const names = all.slice(0, MOST_FIELDS);
  const cell = ({ state, stateBefore }: Process, name: string): string => {
    const [now, was] = [state!, stateBefore ?? state!].map((fields) => getOwn(fields, name));
    const [text, old] = [now, was].map((value) => (value === undefined ? strings.absent : printJson(value)));
    return text === old
      ? clip(text!, LONGEST.value)
      : strings.changed(clip(text!, LONGEST.value), clip(old!, LONGEST.value));
  };
  return [
    {
      type: 'table',
      id: 'state',
      tab,
      title: strings.title(names.length, all.length),
      columns: [strings.program, ...names.map((name) => clip(name, LONGEST.name))],
      rows: reporting.map(([node, process]) => ({ node, cells: [node, ...names.map((name) => cell(process, name))] })),
      empty: '',
    },
  ];
}

function outputPanel(
  byNode: ByNode,
  linesOf: (lines: readonly Line[]) => readonly OutputLine[],
  { programs: { tab, output } }: ViewStrings,
): OutputPanel {
  const sources = Object.entries(byNode)
    .filter(([, { lines }]) => lines.length > 0)
    .map(([node, { lines }]) => ({ node, title: output.of(node), lines: linesOf(lines) }));
  return { type: 'output', id: 'output', tab, title: output.title, sources, empty: output.empty };
}

function outputLine({ seq, kind, text }: Line, { programs: { output } }: ViewStrings): OutputLine {
  if (kind === 'log') return { seq, text, mood: 'plain' };
  const mood = kind === 'exit' || kind === 'crash' ? 'bad' : kind === 'restart' ? 'muted' : 'warn';
  return { seq, text: output.notices[kind](clip(text, 200)), mood };
}
