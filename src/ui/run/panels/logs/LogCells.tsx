/** The contents of a row of the log grid: its cells, and the leaders' match and next marks. */
import { memo } from 'react';
import { epochColour } from '#app/plugins/epoch-colours.ts';
import { LOSS_WEIGHT } from '#ui/run/panels/reveal.ts';
import { cellStyle } from '#ui/run/panels/kinds/parts/cell-style.ts';
import cells from '#ui/run/panels/kinds/parts/cells.module.css';
import { describeCell } from '#ui/shared/visible-name.ts';
import type { CellContent } from './cell-content.ts';
import { isWithin, type IndexRange, type Mark } from './columns.ts';
import styles from './LogCells.module.css';

interface CellProps extends CellContent {
  readonly row: number;
  /** The first log index of its column. */
  readonly index: number;
  /** Its zero-based column. */
  readonly place: number;
  readonly span?: number;
  readonly isActive: boolean;
  readonly isDown: boolean;
  readonly isOutlined?: boolean;
  readonly isExplained?: boolean;
}

/** The colour and corner show an entry's epoch, and the edge shows its state. */
export const Cell = memo(function Cell(props: CellProps) {
  const { kind, place, text, secondLine, corner, tag, struck, epoch, oldestEpoch, emphasis } = props;
  const style = {
    ...(epoch !== undefined && cellStyle(epoch, text, corner)),
    ...(oldestEpoch !== undefined && { '--oldest': epochColour(oldestEpoch) }),
    '--span': props.span,
    left: `calc(${place} * var(--cell))`,
  };
  return (
    <div
      role="gridcell"
      aria-colindex={place + 2}
      {...describeCell([struck ?? corner, text, secondLine, tag], props.name)}
      aria-expanded={kind === 'pile' ? false : undefined}
      className={`${kind === 'empty' ? cells.empty : cells.cell} ${styles.place}`}
      data-cell={`${props.row}:${props.index}`}
      data-pile={kind === 'pile' || undefined}
      data-snapshot={kind === 'snapshot' || undefined}
      data-bare={(kind === 'entry' && corner === undefined && secondLine === undefined) || undefined}
      data-corner={Boolean(corner) || undefined}
      data-tagged={tag !== undefined || undefined}
      data-explained={props.isExplained || undefined}
      data-decision={props.decision}
      data-state={props.state}
      data-subject={props.subject}
      data-fate={props.fate}
      data-lost-commit={props.isLostCommit}
      data-conflict={props.conflict}
      data-weight={props.isLostCommit && LOSS_WEIGHT}
      data-removal={props.removal}
      data-fresh={emphasis === 'committed' || undefined}
      data-appended={emphasis === 'appended' || undefined}
      data-down={props.isDown || undefined}
      data-compared={props.isOutlined || undefined}
      tabIndex={props.isActive ? 0 : -1}
      style={style}
    >
      {struck !== undefined && <s className={styles.struck}>{struck}</s>}
      {struck === undefined && corner !== undefined && (
        <span className={`${cells.corner} ${styles.corner}`}>{corner}</span>
      )}
      {text !== '' && <span className={`${cells.text} ${styles.text}`}>{text}</span>}
      {secondLine !== undefined && <span className={`${cells.text} ${styles.secondLine}`}>{secondLine}</span>}
      {tag !== undefined && <span className={styles.tag}>{tag}</span>}
    </div>
  );
});

interface MarksProps {
  readonly marks: readonly Mark[];
  readonly column: IndexRange;
  readonly place: number;
}

/** Two leaders may track the same follower differently, so their marks are drawn side by side in their own colours. */
export function Marks({ marks, column, place }: MarksProps) {
  const here = marks.filter(({ index }) => isWithin(index, column));
  if (here.length === 0) return null;
  return (
    <div className={styles.marks} style={{ left: `calc(${place} * var(--cell))` }} aria-hidden>
      {here.map(({ kind, leader, epoch, index }) => (
        <span key={kind + leader} style={{ color: epochColour(epoch) }}>
          {`${kind === 'match' ? '●' : '▲'}${column.from < column.to ? index : ''}`}
        </span>
      ))}
    </div>
  );
}
