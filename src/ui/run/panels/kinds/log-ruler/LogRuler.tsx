/** Several copies of a log on one ruler, with each server's progress and the writes that are at risk or lost. */
import { ArrowDownToLine, Check, HardDrive, Play, X } from 'lucide-react';
import { useRef, type CSSProperties } from 'react';
import { displayWidth } from '#base/display-width.ts';
import { LOG_STAGES, type LogRulerEntry, type LogStage } from '#model/panels/log-ruler.ts';
import type { LogRulerPanel } from '#model/panels/panels.ts';
import { valueInPageNotation } from '#app/plugins/page-notation.ts';
import { Key } from '#ui/run/panels/kinds/parts/Key.tsx';
import { Lines, Summary } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { NodeName } from '#ui/run/panels/kinds/parts/NodeName.tsx';
import { useRowWeights, type RowContent } from '#ui/run/panels/kinds/parts/row-weights.ts';
import { useGridCursor } from '#ui/run/panels/logs/use-grid-cursor.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import { epochColour } from '#app/plugins/epoch-colours.ts';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import { useProtocolStrings, useStrings } from '#ui/shared/use-lab.ts';
import { cellsOf, columnsOf, type Cell, type Column } from './columns.ts';
import parts from '#ui/run/panels/kinds/parts/parts.module.css';
import { describeCell } from '#ui/shared/visible-name.ts';
import styles from './LogRuler.module.css';
import { logRulerStrings } from './strings/en.ts';

type Row = LogRulerPanel['rows'][number];

const NAME_WIDTH_PX = 84;
const MIN_COLUMN_WIDTH_PX = 46;
const MIN_NOTED_COLUMN_WIDTH_PX = 56;
const MAX_COLUMN_WIDTH_PX = 66;
const STAGE_ICONS = { received: ArrowDownToLine, synced: HardDrive, applied: Play };

const hasStages = (rows: readonly Row[]): boolean => rows.some(({ progress }) => progress !== null);

function describeRows({ rows }: LogRulerPanel): readonly RowContent[] {
  return rows.map(({ owner, entries, progress }) => ({
    name: typeof owner === 'string' ? owner : owner.node,
    items: [owner, progress, entries.at(-1)],
    damage: entries
      .filter(({ fate }) => fate === 'lost' || fate === 'missing' || fate === 'divergent')
      .map(({ index }) => index),
    hasLoss: entries.some(({ fate }) => fate === 'lost'),
    isBusy: entries.some(({ fate }) => fate !== null),
  }));
}

/** `explained` shows the legend. */
export function LogRuler({ panel, explained }: { readonly panel: LogRulerPanel; readonly explained: boolean }) {
  const { title, summary, rows, lines, target } = panel;
  const strings = useStrings(logRulerStrings);
  const grid = useRef<HTMLDivElement>(null);
  const width = (useSize(grid)?.width ?? 600) - NAME_WIDTH_PX;
  const columns = columnsOf(rows, columnCount(rows, width), target?.index);
  const isPlain = rows.length > 0 && !hasStages(rows);
  const last = { row: rows.length - 1, column: columns.length - 1 };
  const { cursor, onKeyDown } = useGridCursor(
    { first: { row: 0, column: 0 }, last },
    ({ row, column }) => grid.current!.querySelector(`[data-cell="${row} ${column}"]`),
    () => undefined,
  );
  const tip = useTip();
  const weights = useRowWeights(panel, describeRows);
  return (
    <div className={styles.panel} data-plain={isPlain || undefined} data-facts data-rows>
      {!isPlain && <Summary statement={summary} />}
      <div
        ref={grid}
        role="grid"
        aria-label={strings.grid(title)}
        className={styles.grid}
        style={{ gridTemplateColumns: `${NAME_WIDTH_PX}px repeat(${columns.length}, minmax(0, 1fr))` }}
        onKeyDown={onKeyDown}
        {...tip.handlers}
      >
        <div role="row" className={styles.ruler}>
          <span role="columnheader">{strings.position}</span>
          {columns.map(({ from, to }, column) => (
            <span key={column} role="columnheader" aria-label={strings.positions(from, to)}>
              {from === to ? to : to < 100 ? `${from}–${to}` : `…${to}`}
            </span>
          ))}
        </div>
        {rows.map((row, place) => (
          <LogRow
            key={place}
            {...{ row, place, columns }}
            weight={weights[place]}
            tabStop={place === Math.min(cursor.row, last.row) ? Math.min(cursor.column, last.column) : null}
          />
        ))}
        {target !== undefined && (
          <TargetLine
            label={target.label}
            share={columns.filter(({ to }) => to <= target.index).length / columns.length}
          />
        )}
      </div>
      {isPlain && <Summary statement={summary} />}
      {explained && (
        <ul className={styles.legend} aria-label={strings.legend}>
          <Marks rows={rows} isFull />
          <li>{strings.folded}</li>
        </ul>
      )}
      {!explained && !isPlain && (
        <Key>
          <Marks rows={rows} isFull={false} />
        </Key>
      )}
      <div className={parts.aside} data-conclusion>
        <Lines lines={lines} />
      </div>
      <LaterTip tip={tip} />
    </div>
  );
}

/** `share` is the part of the columns that lies before it. */
function TargetLine({ label, share }: { readonly label: string; readonly share: number }) {
  return (
    <div className={styles.target} style={{ left: NAME_WIDTH_PX, '--share': share } as CSSProperties} aria-hidden>
      <span>{label}</span>
    </div>
  );
}

/** While the logs are short, there are fewer and wider columns, so that longer labels fit. */
function columnCount(rows: readonly Row[], width: number): number {
  const last = Math.max(0, ...rows.map(({ entries, snapshot }) => entries.at(-1)?.index ?? snapshot));
  const narrowest = hasStages(rows) ? MIN_COLUMN_WIDTH_PX : MIN_NOTED_COLUMN_WIDTH_PX;
  const [fewest, most] = [Math.floor(width / MAX_COLUMN_WIDTH_PX), Math.floor(width / narrowest)];
  return Math.max(4, fewest, Math.min(most, last));
}

interface RowProps {
  readonly row: Row;
  readonly place: number;
  readonly columns: readonly Column[];
  readonly weight: number | undefined;
  /** The column whose cell is the grid's tab stop, if it is in this row. */
  readonly tabStop: number | null;
}

function LogRow({ row, place, columns, weight, tabStop }: RowProps) {
  const strings = useStrings(logRulerStrings);
  const describe = useDescription(row);
  const { owner, status, snapshot, progress } = row;
  return (
    <div
      role="row"
      className={styles.row}
      data-weight={weight}
      data-down={(typeof owner !== 'string' && owner.tone === 'down') || undefined}
    >
      <div role="rowheader" className={styles.name}>
        {typeof owner === 'string' ? <strong>{owner}</strong> : <NodeName {...owner} numbered />}
        <span>{status}</span>
      </div>
      {cellsOf(row, columns).map((cell, at) => {
        const column = columns[at]!;
        const stages = LOG_STAGES.filter((stage) => contains(column, progress?.[stage] ?? 0));
        const vacancy = contains(column, snapshot) ? strings.snapshot : '';
        const visible = cell.entry === null ? [vacancy] : [entryText(cell, cell.entry), cell.note];
        return (
          <div
            key={at}
            role="gridcell"
            className={styles.cell}
            tabIndex={at === tabStop ? 0 : -1}
            {...describeCell(visible, valueInPageNotation(describe(cell, column)))}
            data-cell={`${place} ${at}`}
          >
            {cell.entry !== null ? (
              <Entry {...cell} entry={cell.entry} progress={progress} />
            ) : (
              <span className={column.from <= snapshot ? styles.snapshot : styles.vacant}>{vacancy}</span>
            )}
            <span
              className={styles.stages}
              data-tip={stages.length > 0 ? strings.reached(stages.map((stage) => strings.stages[stage])) : undefined}
            >
              {stages.map((stage) => (
                <StageIcon key={stage} stage={stage} />
              ))}
            </span>
          </div>
        );
      })}
    </div>
  );
}

const contains = ({ from, to }: Column, index: number): boolean => from <= index && index <= to;

function entryText({ count, alike }: Cell, { label }: LogRulerEntry): string {
  return count === 1 ? label : alike < count ? `${alike}/${count}` : `×${count}`;
}

function Entry({ progress, ...cell }: Cell & Pick<Row, 'progress'> & { entry: LogRulerEntry }) {
  const { entry, count, acknowledged, alike, note } = cell;
  const { index, epoch, fate, source } = entry;
  const text = entryText(cell, entry);
  return (
    <span
      className={styles.entry}
      style={{ '--colour': epochColour(epoch), '--letters': displayWidth(text) } as CSSProperties}
      data-fate={fate ?? undefined}
      data-source={alike === count && note === entry.note ? source : undefined}
      data-folded={count > 1 || undefined}
      data-synced={index <= (progress?.synced ?? index)}
      data-applied={index <= (progress?.applied ?? index)}
    >
      <span>{text}</span>
      {note !== undefined && <small>{note}</small>}
      {acknowledged > 0 && <Tick fate={fate} />}
    </span>
  );
}

function Tick({ fate }: Pick<LogRulerEntry, 'fate'>) {
  const Icon = fate === 'lost' ? X : Check;
  return (
    <i className={styles.tick} data-fate={fate ?? undefined}>
      <Icon size={9} strokeWidth={4} aria-hidden />
    </i>
  );
}

function StageIcon({ stage }: { readonly stage: LogStage }) {
  const Icon = STAGE_ICONS[stage];
  return <Icon size={11} strokeWidth={2.25} aria-hidden />;
}

/** Returns a function that describes a cell of the row, for its tooltip and for screen readers. */
function useDescription({ owner, snapshot, progress }: Row): (cell: Cell, column: Column) => string {
  const strings = useStrings(logRulerStrings);
  const protocolStrings = useProtocolStrings();
  const factsOf = ({ entry, count, acknowledged, alike, note }: Cell, { from }: Column): readonly string[] => {
    if (entry === null) return [from <= snapshot ? strings.snapshot : strings.nothing];
    const stages = (['synced', 'applied'] as const).flatMap((stage) =>
      progress === null ? [] : (entry.index <= progress[stage] ? strings.stages : strings.missing)[stage],
    );
    return [
      count > 1 ? strings.entries(count) : entry.text,
      `${protocolStrings.epoch} ${protocolStrings.epochText(entry.epoch)}`,
      ...stages,
      ...(note === undefined || note === strings.fates[entry.fate ?? 'lost'] ? [] : [note]),
      ...(acknowledged === 0
        ? []
        : [count > 1 ? strings.ofWhich(acknowledged, strings.acknowledged) : strings.acknowledged]),
      ...(entry.fate === null
        ? []
        : [count > 1 ? strings.ofWhich(alike, strings.fates[entry.fate]) : strings.fates[entry.fate]]),
    ];
  };
  const name = typeof owner === 'string' ? owner : owner.node;
  return (cell, column) => strings.cell(name, strings.positions(column.from, column.to), factsOf(cell, column));
}

/** The marks that the rows use. The full legend adds those that they could use. */
function Marks({ rows, isFull }: { readonly rows: readonly Row[]; readonly isFull: boolean }) {
  const strings = useStrings(logRulerStrings);
  const { epoch } = useProtocolStrings();
  const Item = isFull ? 'li' : 'span';
  const isListed = (fate: LogRulerEntry['fate']): boolean =>
    isFull || rows.some(({ entries }) => entries.some((entry) => entry.fate === fate));
  // Without stages, the entries' notes explain them.
  if (!hasStages(rows)) return <Item>{strings.colours(epoch)}</Item>;
  return (
    <>
      {LOG_STAGES.map((stage) => (
        <Item key={stage}>
          <StageIcon stage={stage} /> {strings.stages[stage]}
        </Item>
      ))}
      <Item>
        <Tick fate={null} /> {strings.acknowledged}
      </Item>
      {(['at-risk', 'lost', 'divergent'] as const).filter(isListed).map((fate) => (
        <Item key={fate} data-conclusion>
          {fate === 'divergent' ? (
            <i className={`${styles.entry} ${styles.sample}`} data-fate={fate} />
          ) : (
            <Tick fate={fate} />
          )}{' '}
          {strings.fates[fate]}
        </Item>
      ))}
      {isFull && (
        <Item>
          <i className={`${styles.entry} ${styles.sample}`} data-synced={false} /> {strings.missing.synced}
        </Item>
      )}
    </>
  );
}
