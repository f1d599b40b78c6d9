/** The matrix header, which shows the chosen values, and the rows, which show a promise, a snapshot and votes. */
import { memo } from 'react';
import type { MatrixCell, MatrixColumn, MatrixRow } from '#model/panels/panels.ts';
import { valueInPageNotation } from '#app/plugins/page-notation.ts';
import { NodeName } from '#ui/run/panels/kinds/parts/NodeName.tsx';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { epochColour } from '#app/plugins/epoch-colours.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { CoveredCells } from '#ui/run/panels/logs/CoveredCells.tsx';
import frame from '#ui/run/panels/logs/scrolling-grid.module.css';
import { useProtocolStrings, useStrings } from '#ui/shared/use-lab.ts';
import look from '#ui/run/panels/kinds/parts/cells.module.css';
import { cellStyle } from '#ui/run/panels/kinds/parts/cell-style.ts';
import { describeCell } from '#ui/shared/visible-name.ts';
import styles from './Matrix.module.css';
import { CELL, coveredBy, type Places } from './places.ts';

interface Shared {
  readonly corner: string;
  readonly columns: readonly MatrixColumn[];
  readonly places: Places;
  readonly stretch: { readonly from: number; readonly to: number };
  /** The column of the tab stop, if it is in this row. */
  readonly active: number | null;
}

export function Head({ corner, columns, places, stretch, active }: Shared) {
  const { matrix: strings } = useStrings(kindStrings);
  return (
    <div className={styles.head} role="row" aria-rowindex={1}>
      <div className={styles.corner} role="columnheader" aria-colindex={1} tabIndex={0}>
        <span className={controls.hidden}>{strings.nodes}</span>
        <span aria-hidden>{corner}</span>
        <span aria-hidden>{strings.chosen}</span>
      </div>
      <div className={frame.places} role="presentation">
        {columns.slice(stretch.from, stretch.to).map(({ key, label, chosen }, index) => {
          const column = stretch.from + index;
          return (
            <div
              key={key}
              role="columnheader"
              aria-colindex={column + 2}
              className={styles.column}
              data-cell={`-1:${column}`}
              tabIndex={active === column ? 0 : -1}
              {...describeCell(
                [label, chosen?.label],
                chosen === null
                  ? strings.nothingChosen(corner, label)
                  : strings.chosenIn(corner, label, valueInPageNotation(chosen.text)),
              )}
              style={{ left: (column + places.box) * CELL }}
            >
              <span className={styles.label}>{label}</span>
              {chosen === null ? (
                <span className={styles.open} />
              ) : (
                <span className={styles.pill} style={{ '--epoch': epochColour(chosen.epoch) } as React.CSSProperties}>
                  <span className={look.text}>{chosen.label}</span>
                </span>
              )}
            </div>
          );
        })}
      </div>
    </div>
  );
}

interface RowProps extends Shared {
  readonly row: MatrixRow;
  readonly number: number;
  readonly firstVisible: number;
}

/** A row whose slots are all out of view would look as if it had none. */
function End({ row: { end = 0 }, corner, columns, places, firstVisible }: RowProps) {
  const { matrix: strings } = useStrings(kindStrings);
  if (end === 0 || end >= (columns[firstVisible]?.key ?? 0)) return null;
  const style = { marginLeft: firstVisible === 0 ? places.box * CELL : 0 };
  return <span className={styles.end} style={style}>{`← ${strings.endsAt(corner, end)}`}</span>;
}

export function Row(props: RowProps) {
  const { row, number, corner, columns, places, stretch, active } = props;
  const covered = coveredBy(row, columns);
  const [snapshotColumn, ...coveredColumns] = placesIn(stretch)
    .filter((column) => column < covered)
    .map((column) => column + 2);
  const down = row.tone === 'down';
  const cells = new Map(row.cells.map((cell) => [cell.column, cell]));
  return (
    <div className={styles.row} role="row" aria-rowindex={number + 2}>
      <div role="rowheader" aria-colindex={1} className={styles.rowHeader}>
        <NodeName node={row.node} tone={row.tone} epoch={row.epoch} numbered={row.epoch !== row.promised?.epoch} />
        <Promised row={row} />
        <End {...props} />
        {row.snapshot !== null && covered === 0 && <span className={controls.hidden}>{row.snapshot.text}</span>}
      </div>
      <div className={frame.places} role="presentation">
        {row.snapshot !== null && (
          <Snapshot
            row={row}
            number={number}
            column={snapshotColumn}
            width={(covered + places.box) * CELL}
            down={down}
            active={active !== null && active < covered}
          />
        )}
        <CoveredCells columns={coveredColumns} text={row.snapshot?.text ?? ''} />
        {placesIn(stretch)
          .filter((column) => column >= covered)
          .map((column) => {
            const head = columns[column];
            const left = (column + places.box) * CELL;
            if (head === undefined)
              return (
                <div key={`empty ${column}`} className={`${look.empty} ${styles.empty}`} style={{ left }} aria-hidden />
              );
            const cell = cells.get(head.key);
            const place = { row: number, node: row.node, column, left, active: column === active };
            return cell === undefined ? (
              <Nothing key={head.key} {...place} corner={corner} label={head.label} />
            ) : (
              <Vote
                key={head.key}
                {...place}
                epoch={cell.epoch}
                label={cell.label}
                text={cell.text}
                state={cell.state}
                decision={cell.decision}
                subject={cell.subject}
                down={down}
              />
            );
          })}
      </div>
    </div>
  );
}

function Promised({ row: { node, promised } }: { readonly row: MatrixRow }) {
  const protocolStrings = useProtocolStrings();
  const { matrix: strings } = useStrings(kindStrings);
  if (promised === null) return null;
  const { epoch, label, text } = promised;
  const shown = label === protocolStrings.epochText(epoch) ? strings.promisedLabel(label) : label;
  return (
    <div
      className={styles.promise}
      data-tip={strings.promised(node, text)}
      data-none={epoch <= 0 || undefined}
      style={{ '--epoch': epochColour(epoch) } as React.CSSProperties}
    >
      <span aria-hidden>{shown}</span>
      <span className={controls.hidden}>{text}</span>
    </div>
  );
}

interface SnapshotProps {
  readonly row: MatrixRow;
  readonly number: number;
  /** Its first column among those that are drawn, if it covers any. */
  readonly column: number | undefined;
  readonly width: number;
  readonly down: boolean;
  readonly active: boolean;
}

function Snapshot({ row: { node, snapshot }, number, column, width, down, active }: SnapshotProps) {
  const { matrix: strings } = useStrings(kindStrings);
  const { upTo, reach = upTo, text } = snapshot!;
  return (
    <div
      role="gridcell"
      aria-colindex={column}
      aria-hidden={column === undefined || undefined}
      {...describeCell([strings.snapshotLabel(reach)], strings.snapshot(node, text))}
      className={`${look.cell} ${styles.snapshot}`}
      data-cell={`${number}:snapshot`}
      data-down={down || undefined}
      tabIndex={active ? 0 : -1}
      style={{ width: width - 2 }}
    >
      <span className={styles.snapshotText}>{strings.snapshotLabel(reach)}</span>
    </div>
  );
}

interface Place {
  readonly row: number;
  readonly node: string;
  readonly column: number;
  readonly left: number;
  readonly active: boolean;
}

interface VoteProps extends Place, Omit<MatrixCell, 'column'> {
  readonly down: boolean;
}

/** A vote for a value. The colour and corner show its ballot, and the edge shows its state. */
const Vote = memo(function Vote({
  row,
  node,
  column,
  left,
  active,
  epoch,
  label,
  text,
  state,
  decision,
  subject,
  down,
}: VoteProps) {
  const { matrix: strings } = useStrings(kindStrings);
  const ballot = useProtocolStrings().epochText(epoch);
  return (
    <div
      role="gridcell"
      aria-colindex={column + 2}
      {...describeCell([ballot, label], strings.cell(node, valueInPageNotation(text), strings.states[state]))}
      className={`${look.cell} ${styles.cell}`}
      data-cell={`${row}:${column}`}
      data-decision={decision}
      data-subject={subject}
      data-state={state}
      data-down={down || undefined}
      tabIndex={active ? 0 : -1}
      style={{ left, ...cellStyle(epoch, label) }}
    >
      <span className={look.corner}>{ballot}</span>
      <span className={look.text}>{label}</span>
    </div>
  );
});

const Nothing = memo(function Nothing({
  row,
  node,
  column,
  left,
  active,
  corner,
  label,
}: Place & { readonly corner: string; readonly label: string }) {
  const { matrix: strings } = useStrings(kindStrings);
  return (
    <div
      role="gridcell"
      aria-colindex={column + 2}
      aria-label={strings.nothing(node, corner, label)}
      className={`${look.empty} ${styles.empty}`}
      data-cell={`${row}:${column}`}
      tabIndex={active ? 0 : -1}
      style={{ left }}
    />
  );
});

function placesIn({ from, to }: Shared['stretch']): readonly number[] {
  return Array.from({ length: Math.max(0, to - from) }, (_, index) => from + index);
}
