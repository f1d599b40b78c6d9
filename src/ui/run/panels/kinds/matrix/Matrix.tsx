/**
 * A matrix of acceptors and slots. Each row has the acceptor's name and promise and a cell for each vote, and the
 * header shows the chosen values. Only the visible columns are drawn. The matrix is one tab stop, and arrow keys move
 * within it.
 */
import { Fragment, useRef, useState } from 'react';
import { bySide } from '#app/run/sides.ts';
import type { MatrixCell, MatrixPanel } from '#model/panels/panels.ts';
import { sitesIn } from '#model/sites.ts';
import { useNow } from '#ui/run/now.ts';
import { SITE_HEADING_PX, SiteHeading } from '#ui/run/panels/kinds/parts/SiteHeading.tsx';
import { Key } from '#ui/run/panels/kinds/parts/Key.tsx';
import { PanelLegend, Sample } from '#ui/run/panels/kinds/parts/PanelLegend.tsx';
import { ToNewest } from '#ui/run/panels/logs/ToNewest.tsx';
import { useGridCursor } from '#ui/run/panels/logs/use-grid-cursor.ts';
import { useWindow } from '#ui/run/panels/logs/use-window.ts';
import { Empty, Lines } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { zoomFor } from '#ui/run/panels/fit.ts';
import { useSpread } from '#ui/run/panels/spread.ts';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import frame from '#ui/run/panels/logs/scrolling-grid.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { Arrows } from './Arrows.tsx';
import cells from '#ui/run/panels/kinds/parts/cells.module.css';
import parts from '#ui/run/panels/kinds/parts/parts.module.css';
import styles from './Matrix.module.css';
import { Head, Row } from './MatrixRows.tsx';
import { CELL, HEADER, visibleColumns, placesOf } from './places.ts';

const SAMPLES: { readonly [mark in MatrixCell['state'] | 'promised' | 'force']: React.ReactNode } = {
  promised: <span className={styles.sampleBar} aria-hidden />,
  accepted: <Cell state="accepted" />,
  chosen: <Cell state="chosen" />,
  learned: <Cell state="learned" />,
  applied: <Cell state="applied" />,
  doomed: <Cell state="doomed" />,
  force: (
    <Sample wide>
      <path d="M-12 3C-4 -6 4 -6 10 0" fill="none" stroke="var(--ink)" strokeWidth={1.8} />
      <path d="M12 2.500L6 1L10 -4Z" fill="var(--ink)" />
    </Sample>
  ),
};

function MatrixLegend({ rows }: Pick<MatrixPanel, 'rows'>) {
  const epochs = rows.flatMap(({ promised, cells }) => [promised?.epoch ?? null, ...cells.map(({ epoch }) => epoch)]);
  return <PanelLegend samples={SAMPLES} epochs={epochs} />;
}

function Cell({ state }: { readonly state: MatrixCell['state'] }) {
  return (
    <span className={cells.sample} data-state={state} aria-hidden>
      <span className={cells.text}>x</span>
    </span>
  );
}

/** Sources are cited in short forms, so they appear only with the legend. */
function Remarks({
  panel: { columns, empty, lines },
  explained,
}: {
  readonly panel: MatrixPanel;
  readonly explained: boolean;
}) {
  return (
    <div className={parts.aside}>
      {columns.length === 0 && <Empty text={empty} />}
      <Lines lines={explained ? lines : lines.map(({ node, mood, text }) => ({ node, mood, text }))} />
    </div>
  );
}

/** The index of the header row. */
const HEADS = -1;
const MAX_ZOOM = 1.35;

/** `explained` shows the legend. */
export function Matrix({ panel, explained }: { readonly panel: MatrixPanel; readonly explained: boolean }) {
  const { matrix: strings } = useStrings(kindStrings);
  const { columns, corner, arrows } = panel;
  const grouped = bySide(panel.rows, {}, sitesIn(useNow().world.network));
  const rows = grouped.map(({ row }) => row);
  const [total, setTotal] = useState(CELL);
  const scroller = useRef<HTMLDivElement>(null);
  const sight = useWindow(scroller, HEADER, CELL, total);
  const places = placesOf(rows, columns, Math.floor(sight.width / CELL));
  const zoom = zoomFor(useSpread(), HEADER + (columns.length + places.box) * CELL, MAX_ZOOM);
  const width = places.count * CELL;
  // Keep a whole number of cells visible beside the row headers, even when scrolled to the end.
  if (width !== total) setTotal(width);
  const stretch = visibleColumns(places, sight.scrolled(width), sight.width);
  const firstVisible = Math.max(0, Math.round(sight.scrolled(width) / CELL) - places.box);
  const tip = useTip();
  const { cursor, onKeyDown } = useGridCursor(
    { first: { row: HEADS, column: 0 }, last: { row: rows.length - 1, column: columns.length - 1 } },
    ({ row, column }) =>
      scroller.current!.querySelector<HTMLElement>(`[data-cell="${row}:${column}"]`) ??
      scroller.current!.querySelector<HTMLElement>(`[data-cell="${row}:snapshot"][tabindex="0"]`),
    (column) => sight.reveal((column + places.box) * CELL, (column + places.box + 1) * CELL),
  );
  const last = Math.min(stretch.to, columns.length) - 1;
  const activeRow = Math.min(cursor.row, rows.length - 1);
  const activeColumn = Math.max(stretch.from, Math.min(cursor.column, last));
  const activeIn = (row: number) => (activeRow === row ? activeColumn : null);
  return (
    <div className={frame.panel} data-detailed={explained || undefined}>
      <div
        ref={scroller}
        className={`${frame.scroller} ${parts.zoomed}`}
        style={{ zoom }}
        onScroll={() => {
          if (tip.mark !== document.activeElement) tip.hide();
          sight.onScroll();
        }}
        {...tip.handlers}
      >
        <div className={frame.canvas} style={{ width: HEADER + width + (sight.width % CELL) }}>
          <div
            role="grid"
            aria-label={strings.grid(panel.title, corner)}
            aria-description={strings.help}
            aria-colcount={columns.length + 1}
            aria-rowcount={rows.length + 1}
            onKeyDown={onKeyDown}
          >
            <Head corner={corner} columns={columns} places={places} stretch={stretch} active={activeIn(HEADS)} />
            {grouped.map(({ row, site }, number) => (
              <Fragment key={row.node}>
                {site && <SiteHeading site={site} />}
                <Row {...{ row, number, corner, columns, places, stretch, firstVisible }} active={activeIn(number)} />
              </Fragment>
            ))}
          </div>
          <Arrows
            {...{ arrows, rows, columns, places }}
            headings={grouped.map(({ site }) => (site ? SITE_HEADING_PX : 0))}
          />
        </div>
      </div>
      <ToNewest window={sight} total={width} top={10} />
      <Remarks panel={panel} explained={explained} />
      {explained ? <MatrixLegend rows={rows} /> : <Key>{strings.key}</Key>}
      <LaterTip tip={tip} />
    </div>
  );
}
