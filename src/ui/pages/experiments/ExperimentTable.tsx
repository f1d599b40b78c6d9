/**
 * A table with one row per experiment and one column per system. Each cell opens its run, and each row can play two
 * systems side by side.
 */
import { CircleX, Columns2, TriangleAlert } from 'lucide-react';
import { useEffect, useId, useState } from 'react';
import { openCell, openCells } from '#app/tool-pages/experiments/open.ts';
import type { Cell, Suite } from '#app/tool-pages/experiments/suite.ts';
import { inSlices } from '#app/run/slices.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { LoadedPlugin } from '#ui/shared/loading/use-plugins.ts';
import { Select } from '#ui/shared/theme/Select.tsx';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './experiments.module.css';
import { experimentTableStrings } from './strings/en.ts';

type Column = ReadonlyMap<string, Cell>;
type Columns = ReadonlyMap<string, Column>;

/** The runs are deterministic, so their results are cached. */
const played = new Map<Suite, Columns>();

function* columnOf(suite: Suite, plugin: ProtocolPlugin, system: string): Generator<undefined, Column> {
  const cells = new Map<string, Cell>();
  for (const id of suite.experiments) cells.set(id, yield* suite.run(plugin, system, id));
  return cells;
}

/**
 * Runs every experiment of a suite on every loaded system, in short time slices. Returns the columns by system. A
 * system is missing until its experiments have run. `suite` must not change.
 */
function useColumns(
  suite: Suite,
  systems: readonly string[],
  pluginOf: (system: string) => ProtocolPlugin | null,
): Columns {
  const [columns, setColumns] = useState<Columns>(() => played.get(suite) ?? new Map());
  const next = systems.find((system) => pluginOf(system) !== null && !columns.has(system));
  const plugin = next === undefined ? null : pluginOf(next);
  useEffect(() => {
    if (next === undefined || plugin === null) return undefined;
    const stop = new AbortController();
    const show = (column: Column | null): void => {
      if (column === null) return;
      played.set(suite, new Map(played.get(suite)).set(next, column));
      setColumns(played.get(suite)!);
    };
    // The timer lets the browser draw between two columns, even if each fits in one slice.
    setTimeout(() => void inSlices(columnOf(suite, plugin, next), stop.signal).then(show), 0);
    return () => stop.abort();
  }, [suite, next, plugin]);
  return columns;
}

/** With more systems than this, the columns get narrower margins. */
const MANY = 7;

export interface TableTexts {
  readonly title: string;
  readonly text: string;
  /** The accessible name of a cell. */
  cell(result: string, system: string, experiment: string, remark: string): string;
}

interface System {
  readonly name: string;
  readonly title: string;
  readonly column: Column | undefined;
  /** True if the system's code failed to load. */
  readonly failed: boolean;
}

interface Row {
  readonly id: string;
  readonly title: string;
  readonly text: string;
}

interface Props {
  readonly suite: Suite;
  readonly plugins: readonly LoadedPlugin[];
  readonly texts: TableTexts;
  /** The two systems that play side by side. */
  readonly chosen: Suite['pair'];
  readonly setChosen: (pair: Suite['pair']) => void;
}

export function ExperimentTable({ suite, plugins, texts, chosen, setChosen }: Props) {
  const strings = useStrings(experimentTableStrings);
  const language = useLabState((state) => state.language);
  const loadedFor = (system: string) => plugins.find(({ name }) => name === suite.protocolOf(system));
  const order = [...new Set([...chosen, ...suite.systems])];
  const columns = useColumns(suite, order, (system) => loadedFor(system)?.plugin ?? null);
  const heading = useId();
  const systems = suite.systems.map((name): System => {
    const { plugin = null, failed = true } = loadedFor(name) ?? {};
    return { name, title: suite.titleOf(name, plugin, language), column: columns.get(name), failed };
  });
  const rows = suite.experiments.map((id): Row => ({ ...suite.describe(id, language), id }));
  const named = (name: string): System => systems.find((system) => system.name === name)!;
  const shown = order.map(named);
  return (
    <section className={styles.section} aria-labelledby={heading}>
      <h3 id={heading}>{texts.title}</h3>
      <p className={styles.soft}>{texts.text}</p>
      <div className={styles.pair}>
        {[strings.first, strings.second].map((label, side) => (
          <Choice
            key={label}
            label={label}
            systems={systems}
            value={chosen[side]!}
            choose={(name) => setChosen(side === 0 ? [name, chosen[1]] : [chosen[0], name])}
          />
        ))}
      </div>
      <div className={styles.scroller}>
        <table
          aria-labelledby={heading}
          data-wide={systems.length > MANY || undefined}
          aria-busy={systems.some(({ column, failed }) => column === undefined && !failed)}
        >
          <thead>
            <tr>
              <th scope="col">{strings.experiment}</th>
              {shown.map(({ name, title }) => (
                <th key={name} scope="col" data-chosen={chosen.includes(name) || undefined}>
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <tr key={row.id}>
                <RowHead row={row} pair={chosen.map(named)} />
                {shown.map((system) => (
                  <td key={system.name}>
                    {system.column === undefined ? (
                      <span className={styles.coming}>{system.failed ? strings.notLoaded : strings.coming}</span>
                    ) : (
                      <Result row={row} system={system} cell={system.column.get(row.id)!} texts={texts} />
                    )}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

function Choice({
  label,
  systems,
  value,
  choose,
}: {
  readonly label: string;
  readonly systems: readonly System[];
  readonly value: string;
  readonly choose: (name: string) => void;
}) {
  return (
    <label>
      {label}
      <Select value={value} options={systems.map(({ name, title }) => [name, title])} onChange={choose} />
    </label>
  );
}

function RowHead({
  row: { id, title, text },
  pair: [first, second],
}: {
  readonly row: Row;
  readonly pair: readonly System[];
}) {
  const lab = useLab();
  const strings = useStrings(experimentTableStrings);
  const [a, b] = [first?.column?.get(id), second?.column?.get(id)];
  const name = strings.bothNamed(title, first?.title ?? '', second?.title ?? '');
  return (
    <th scope="row">
      <div className={styles.rowHead}>
        <div>
          {title}
          <span className={styles.soft}>{text}</span>
        </div>
        <IconButton
          label={name}
          disabled={a === undefined || b === undefined}
          onClick={() => void openCells(lab, a!, b!, title)}
        >
          <Columns2 size={16} aria-hidden />
        </IconButton>
      </div>
    </th>
  );
}

const ICONS = { bad: CircleX, warn: TriangleAlert };

interface ResultProps {
  readonly row: Row;
  readonly system: System;
  readonly cell: Cell;
  readonly texts: TableTexts;
}

function Result({ row: { title, text }, system, cell, texts }: ResultProps) {
  const lab = useLab();
  const strings = useStrings(experimentTableStrings);
  const { result, remark } = cell.describe(useLabState((state) => state.language));
  const Icon = cell.severity === null ? null : ICONS[cell.severity];
  return (
    <button
      type="button"
      className={styles.cell}
      data-severity={cell.severity ?? undefined}
      aria-label={texts.cell(result, system.title, title, remark)}
      onClick={() => void openCell(lab, cell, strings.about(title, text, result))}
    >
      <strong>
        {Icon !== null && <Icon size={13} aria-hidden />}
        {result}
      </strong>
      <span className={styles.soft}>{remark}</span>
    </button>
  );
}
