/** Draws shards as rows and groups as columns, with an arrow for each move and a last row for a transaction. */
import { Lock } from 'lucide-react';
import { useRef, type CSSProperties } from 'react';
import { epochColour } from '#app/plugins/epoch-colours.ts';
import type { ShardCell, ShardGroup, ShardRow, ShardsPanel } from '#model/panels/shards-panel.ts';
import { Empty } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { useRowWeights, type RowContent } from '#ui/run/panels/kinds/parts/row-weights.ts';
import { useRevealedRows } from '#ui/run/panels/use-revealed-rows.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab } from '#ui/shared/use-lab.ts';
import { configTextOf, fitCell, isActive, layoutGrid, type GridLayout } from './layout.ts';
import styles from './Shards.module.css';

/** Only the main picture is given a height. */
const USUAL_HEIGHT_PX = 330;

const colourOf = ({ epoch }: ShardGroup) => ({ '--group': epochColour(epoch) }) as CSSProperties;

export function Shards({ panel, isMain }: { readonly panel: ShardsPanel; readonly isMain: boolean }) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const layout = size && layoutGrid(panel, { ...size, height: isMain ? size.height : USUAL_HEIGHT_PX });
  const isEmpty = panel.rows.length === 0;
  const onScroll = useRevealedRows(frame);
  return (
    <div
      ref={frame}
      className={styles.frame}
      role="group"
      aria-label={panel.title}
      tabIndex={0}
      onScroll={onScroll}
      data-facts
    >
      <div>{isEmpty ? <Empty text={panel.empty} /> : layout === null ? null : <Table layout={layout} />}</div>
    </div>
  );
}

/** The transaction's row comes last. Empty cells are left out, because a low grid omits unused columns. */
function describeRows({ rows, transaction }: ShardsPanel): readonly RowContent[] {
  return [
    ...rows.map((row) => ({
      name: row.label,
      items: row.cells.filter((cell) => cell !== null),
      damage: row.cells.flatMap((cell) => (cell?.remark?.mood === 'bad' ? [cell.remark] : [])),
      hasLoss: row.cells.some((cell) => cell?.remark?.mood === 'bad'),
      isBusy: isActive(row),
    })),
    { name: '', items: transaction?.parts.filter((part) => part !== null) ?? [], damage: [] },
  ];
}

function Table({ layout }: { readonly layout: GridLayout }) {
  const { panel, labelWidth, cell, gap, fontSize, isLow } = layout;
  const { title, groups, rows, transaction } = panel;
  const weights = useRowWeights(panel, describeRows);
  // An open or failed transaction stays in view while the shards scroll.
  const isPinned = transaction?.parts.some((part) => part?.mood === 'warn' || part?.mood === 'bad');
  const sizes = {
    '--label': `${labelWidth - gap.width}px`,
    '--columns': groups.length,
    '--height': `${cell.height}px`,
    '--gap-x': `${gap.width}px`,
    '--gap-y': `${gap.height}px`,
    fontSize,
  };
  return (
    <div className={styles.table} style={sizes} role="table" aria-label={title} data-low={isLow || undefined}>
      <div className={styles.head} role="row" data-pinned="top">
        <span role="columnheader">
          <span className={controls.hidden}>{title}</span>
        </span>
        {groups.map((group) => (
          <Heading key={group.label} group={group} layout={layout} />
        ))}
      </div>
      {rows.map((row, index) => (
        <div key={row.label} className={styles.row} role="row" data-weight={weights[index]}>
          <span role="rowheader">{row.label}</span>
          {row.cells.map((shown, column) => (
            <Cell key={column} cell={shown} group={groups[column]!} layout={layout} />
          ))}
          {row.move && <Arrow {...row.move} />}
        </div>
      ))}
      {transaction && (
        <div
          className={styles.transaction}
          role="row"
          {...(isPinned ? { 'data-pinned': 'bottom' } : { 'data-weight': weights.at(-1) })}
        >
          <span role="rowheader">
            {transaction.label} <small>{transaction.remark}</small>
          </span>
          {transaction.parts.map((part, column) => (
            <span key={column} role="cell" data-mood={part?.mood}>
              <span>{part?.text}</span> {part?.role && <small>{part.role}</small>}
            </span>
          ))}
        </div>
      )}
    </div>
  );
}

/** A low heading has room for either the configuration or the remark. */
function Heading({ group, layout }: { readonly group: ShardGroup; readonly layout: GridLayout }) {
  const lab = useLab();
  const { isLow } = layout;
  const { name, label, node, remark } = group;
  const config = configTextOf(group, layout, isLow ? name : (remark?.text ?? ''));
  return (
    <span role="columnheader" style={colourOf(group)} data-damaged={remark?.mood === 'bad' || undefined}>
      <button type="button" onClick={() => lab.select({ type: 'node', node })}>
        {isLow ? name : label}{' '}
        <span className={styles.remarks}>
          {remark && <small data-mood={remark.mood}>{remark.text}</small>}{' '}
          {!(isLow && remark) && <small>{config}</small>}
        </span>
      </button>
    </span>
  );
}

interface CellProps {
  readonly cell: ShardCell | null;
  readonly group: ShardGroup;
  readonly layout: GridLayout;
}

function Cell({ cell, group, layout }: CellProps) {
  if (cell === null) return <span className={styles.cell} role="cell" />;
  const { lines, more, remark } = fitCell(cell, layout);
  return (
    <span
      className={styles.cell}
      style={colourOf(group)}
      role="cell"
      title={cell.text}
      data-state={cell.state}
      data-damaged={cell.remark?.mood === 'bad' || undefined}
      data-remark={remark}
    >
      <span className={controls.hidden}>{cell.text}</span>
      {lines.map((keys, line) => (
        <span key={line} className={styles.line} aria-hidden>
          {keys.map(({ text, state }) => (
            <b key={text} data-state={state}>
              {state === 'locked' && <Lock size="0.85em" strokeWidth={2.6} />}
              <span>{text}</span>
            </b>
          ))}
          {more > 0 && line === lines.length - 1 && <small>+{more}</small>}
        </span>
      ))}
      {remark !== 'none' && (
        <small data-mood={cell.remark!.mood} aria-hidden>
          {cell.remark!.text}
        </small>
      )}
    </span>
  );
}

function Arrow({ from, to }: NonNullable<ShardRow['move']>) {
  const place = { gridColumn: `${Math.min(from, to) + 3} / ${Math.max(from, to) + 2}` };
  // Between neighbours, the arrow has only the gap before the second cell.
  const isShort = Math.abs(from - to) === 1;
  return (
    <span
      className={styles.arrow}
      style={isShort ? { gridColumn: Math.max(from, to) + 2, width: 'calc(var(--gap-x) - 6px)' } : place}
      data-leftward={to < from || undefined}
      aria-hidden
    />
  );
}
