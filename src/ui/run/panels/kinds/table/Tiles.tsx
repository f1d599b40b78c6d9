/** A table that is drawn as a picture, with one row per server and the same cells as a log. */
import { Fragment, useRef, type CSSProperties } from 'react';
import { fateOf } from '#app/play/ask/fate.ts';
import { hasQuestions } from '#app/play/ask/load-inquiry.ts';
import { joinPhrases, withLabel } from '#base/prose.ts';
import type { Conclusion, TableCell, TablePanel, TableRow } from '#model/panels/panels.ts';
import { sitesIn } from '#model/sites.ts';
import { useNow } from '#ui/run/now.ts';
import { cellStyle } from '#ui/run/panels/kinds/parts/cell-style.ts';
import cells from '#ui/run/panels/kinds/parts/cells.module.css';
import { Concluded } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { widthOfRowNames } from '#ui/run/panels/kinds/parts/row-names.ts';
import { SITE_HEADING_PX, SiteHeading } from '#ui/run/panels/kinds/parts/SiteHeading.tsx';
import { RowName } from '#ui/run/panels/kinds/parts/RowName.tsx';
import { FateSample, useFates, type Fates } from '#ui/run/panels/kinds/parts/fates.tsx';
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import { bySide } from '#app/run/sides.ts';
import { Tear } from '#ui/run/panels/kinds/parts/Tear.tsx';
import { useGridCursor } from '#ui/run/panels/logs/use-grid-cursor.ts';
import { usePanelBeforeRound } from '#ui/run/panels/use-panels.ts';
import { GlossaryLabel } from '#ui/shared/glossary/GlossaryLabel.tsx';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import { useExplained } from '#ui/run/use-explained.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { describeCell } from '#ui/shared/visible-name.ts';
import styles from './Tiles.module.css';

/** A row with less height than this has only one line. */
const TWO_LINES_PX = 50;
const HEADER_PX = { usual: 72, low: 44 } as const;

const cellOf = (cell: string | TableCell): TableCell => (typeof cell === 'string' ? { text: cell } : cell);

function Head({ corner, columns }: { readonly corner: string | undefined; readonly columns: readonly string[] }) {
  return (
    <div className={styles.head} role="row">
      <div role="columnheader">
        <span className={controls.hidden}>{corner}</span>
      </div>
      {columns.map((column) => (
        <div key={column} role="columnheader">
          <GlossaryLabel label={column} />
        </div>
      ))}
    </div>
  );
}

export function Tiles({ panel, conclusion }: { readonly panel: TablePanel; readonly conclusion: Conclusion }) {
  const [corner, ...columns] = panel.columns;
  const rows = panel.rows.flatMap(({ node, ...row }) => (node === null ? [] : [{ ...row, node }]));
  const before = usePanelBeforeRound(panel, true);
  const { branch, world } = useNow();
  const sides = bySide(rows, world.links, sitesIn(world.network));
  const grid = useRef<HTMLDivElement>(null);
  const height = useSize(grid)?.height ?? Infinity;
  const isLow = height < rows.length * TWO_LINES_PX + sides.filter(({ site }) => site).length * SITE_HEADING_PX;
  const header = widthOfRowNames(branch.scenario.servers, isLow, isLow ? HEADER_PX.low : HEADER_PX.usual);
  const { votes } = useStrings(panelStrings).logs;
  const fates = useFates(rows.map((row) => row.cells.flatMap((cell) => cellOf(cell).tile ?? [])));
  const tip = useTip();
  const { cursor, onKeyDown } = useGridCursor(
    { first: { row: 0, column: 1 }, last: { row: rows.length - 1, column: columns.length } },
    ({ row, column }) => grid.current!.querySelector<HTMLElement>(`[data-cell="${row}:${column}"]`),
    () => undefined,
  );
  return (
    <>
      <div
        ref={grid}
        className={styles.grid}
        style={{ '--columns': columns.length, '--header': `${header}px` } as CSSProperties}
        role="grid"
        aria-label={panel.title}
        data-facts
        data-low={isLow || undefined}
        onKeyDown={onKeyDown}
        {...tip.handlers}
      >
        <Head corner={corner} columns={columns} />
        {sides.map(({ row, isTorn, site }, number) => (
          <Fragment key={row.node}>
            {isTorn && <Tear />}
            {site && <SiteHeading site={site} />}
            <Row
              row={row}
              fates={fates}
              before={before?.rows.find(({ node }) => node === row.node)}
              columns={columns}
              number={number}
              active={Math.min(cursor.row, rows.length - 1) === number ? cursor.column : null}
            />
          </Fragment>
        ))}
      </div>
      {hasQuestions(branch) && (
        <p className={styles.key}>
          {fates.marks
            .filter((mark) => fates.used.has(mark))
            .map((mark) => (
              <span key={mark}>
                <FateSample mark={mark} /> {votes[mark]}
              </span>
            ))}
        </p>
      )}
      <Concluded {...conclusion} />
      <LaterTip tip={tip} />
    </>
  );
}

interface RowProps {
  readonly fates: Fates;
  readonly row: TableRow & { readonly node: string };
  /** The same row before the current round. */
  readonly before: TableRow | undefined;
  readonly columns: readonly string[];
  readonly number: number;
  /** The column of the grid's tab stop, if it is in this row. */
  readonly active: number | null;
}

function Row({ row, fates, before, columns, number, active }: RowProps) {
  const { votes } = useStrings(panelStrings).logs;
  const explained = useExplained(row.node);
  const { tone = 'idle', epoch = null, role = '' } = row.server ?? {};
  return (
    <div className={styles.row} role="row">
      <div role="rowheader">
        <RowName node={row.node} tone={tone} epoch={epoch}>
          {role}
        </RowName>
      </div>
      {columns.map((heading, place) => {
        const column = place + 1;
        const { text, epoch: colour = null, tile } = cellOf(row.cells[column]!);
        const fate = tile && fateOf(fates.inquiry, tile);
        const was = before === undefined ? undefined : cellOf(before.cells[column]!);
        const hasChanged = was !== undefined && (was.text !== text || was.tile?.state !== tile?.state);
        return (
          <div
            key={heading}
            className={tile === undefined ? cells.empty : cells.cell}
            style={tile === undefined ? undefined : cellStyle(colour, text)}
            role="gridcell"
            {...describeCell(
              [tile?.corner, text],
              tile?.description ?? withLabel(joinPhrases([row.node, heading]), text),
            )}
            tabIndex={column === active ? 0 : -1}
            data-cell={`${number}:${column}`}
            data-state={tile?.state}
            data-subject={tile?.subject}
            data-fate={fate}
            aria-description={fate && votes[fate]}
            data-fresh={(tile?.state === 'learned' && tone !== 'down' && hasChanged) || undefined}
            data-down={tone === 'down' || undefined}
            data-explained={explained(column)}
            data-decision={tile?.decision}
          >
            {tile?.corner !== undefined && <span className={cells.corner}>{tile.corner}</span>}
            <span className={cells.text}>{text}</span>
          </div>
        );
      })}
    </div>
  );
}
