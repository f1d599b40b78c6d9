/**
 * The ring, unrolled: one row per server, and one column per key in clockwise order. Screen readers match cells to
 * headers by counting, so every row has a cell for every key.
 */
import type { CSSProperties, ReactNode } from 'react';
import { Zap } from 'lucide-react';
import { joinPhrases } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import type { CopyState, KeyCopy, ServerRing } from '#model/panels/server-ring.ts';
import { LOSS_WEIGHT } from '#ui/run/panels/reveal.ts';
import { SITE_HEADING_PX, SiteHeading } from '#ui/run/panels/kinds/parts/SiteHeading.tsx';
import { Tear } from '#ui/run/panels/kinds/parts/Tear.tsx';
import { useExplained } from '#ui/run/use-explained.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import {
  chooseNames,
  nameWidth,
  spansOf,
  TEAR_PX,
  type GridColumn,
  type GridLayout,
  type RowOrder,
} from './grid-layout.ts';
import styles from './grid.module.css';
import { GridFooter } from './GridFooter.tsx';
import { ownerStyle } from './owner-style.ts';
import { pointingAt, usePointedKey } from './pointed-key.ts';
import { ringStrings } from './strings/en.ts';

/** With virtual nodes, the colours of more keys than this would hide the amber. */
const MOST_COLOURED = 12;
const TWO_LINES_PX = 30;
const DIGIT_PX = 7;
/** The part of the margin that a replica's number takes. */
const ORDER_PX = 30;

type Strings = (typeof ringStrings)['en'];

interface Grid {
  readonly ring: ServerRing;
  readonly layout: GridLayout;
}

/** The first column has the servers' names. */
const across = (from: number, count = 1): CSSProperties => ({ gridColumn: `${from + 2} / span ${count}` });
const colourOf = ({ seats }: ServerRing, id: NodeId | undefined): CSSProperties =>
  ownerStyle(
    Math.max(
      0,
      seats.findIndex(({ node }) => node === id),
    ),
  );
const titleOf = ({ key, keys }: GridColumn, strings: Strings): string =>
  keys.length === 1 ? key : strings.merged(key, keys.length);

/** The state of the server's own copy comes before its hint. */
const phrasesOf = ({ state, home }: KeyCopy, strings: Strings): readonly string[] => [
  ...(state === 'hint' ? [] : [strings.states[state]]),
  ...(home === undefined ? [] : [strings.hintFor(home)]),
];

function tintOf(ring: ServerRing, owner: NodeId | undefined): CSSProperties {
  return ring.columns.length > MOST_COLOURED && ring.seats.some(({ tokens }) => tokens.length > 1)
    ? {}
    : colourOf(ring, owner);
}

interface Props extends Grid {
  readonly order: RowOrder;
  readonly title: string;
  readonly name: (node: NodeId) => ReactNode;
}

export function KeyGrid({ title, ring, layout, order, name }: Props) {
  const { columns, left, pitch, margin, head, heading, row, rowGap, isTiny } = layout;
  const pointed = usePointedKey();
  const heights = [
    head,
    isTiny ? 3 : 5,
    ...order.map(({ isTorn, site }) => row + (isTorn ? TEAR_PX : 0) + (site ? heading : 0)),
  ];
  const sizes = {
    '--columns': `${left}px repeat(${columns.length}, ${pitch}px) ${margin}px`,
    '--pitch': `${pitch}px`,
    // Two gaps add up to whole pixels, or narrow columns would show false stripes.
    '--gap': `${Math.min(2, Math.floor(pitch / 6)) / 2}px`,
    '--tear': `${TEAR_PX + rowGap}px`,
    '--heading': `${heading}px`,
    '--row': `${row}px`,
  } as CSSProperties;
  return (
    <div
      className={styles.grid}
      style={sizes}
      data-named={heading === SITE_HEADING_PX || undefined}
      data-low={row < TWO_LINES_PX || undefined}
    >
      <div
        role="table"
        aria-label={title}
        className={styles.table}
        style={{ rowGap, gridTemplateRows: heights.map((height) => `${height}px`).join(' ') }}
      >
        <Names {...{ ring, layout, pointed }} />
        {spansOf(columns, ({ owner }) => owner).map(({ column, from, count }) => (
          <i
            key={from}
            aria-hidden
            className={styles.arc}
            style={{ ...across(from, count), ...colourOf(ring, column.owner) }}
          />
        ))}
        {columns.map(({ key, keys }, index) => (
          <i
            key={key}
            aria-hidden
            className={styles.column}
            style={across(index)}
            data-current={keys.some((one) => one === ring.walk?.key) || undefined}
            data-pointed={keys.find((one) => one === pointed)}
            {...pointingAt(key)}
          />
        ))}
        {order.map(({ row: { node }, isTorn, site }, place) => (
          <Row key={node} {...{ ring, layout, node, place, isTorn, site }}>
            {name(node)}
          </Row>
        ))}
        {!isTiny && <LiveCopies {...{ ring, layout }} />}
      </div>
      {!isTiny && <GridFooter layout={layout} comparison={ring.change?.comparison} />}
    </div>
  );
}

function Names({ ring: { walk }, layout, pointed }: Grid & { readonly pointed: string | null }) {
  const strings = useStrings(ringStrings);
  const { columns, namesAll, pitch, isTiny } = layout;
  const marked = [pointed, walk?.key].flatMap((key) => key ?? []);
  const chosen = namesAll || isTiny ? null : chooseNames(layout, marked);
  const areFlat = !namesAll || columns.every(({ key }) => nameWidth(key) + 4 <= pitch);
  // A key that has a column is named there, and that column is outlined.
  const isMarginNamed = !isTiny && !columns.some(({ keys }) => keys.some((key) => key === walk?.key));
  return (
    <div role="row" className={styles.names}>
      <span role="columnheader">
        <span className={controls.hidden}>{strings.server}</span>
      </span>
      {columns.map((column, index) => {
        const text = namesAll ? column.key : chosen?.get(index);
        return (
          <span
            key={column.key}
            role="columnheader"
            className={styles.key}
            title={titleOf(column, strings)}
            {...pointingAt(column.key)}
          >
            {text === undefined ? (
              <span className={controls.hidden}>{titleOf(column, strings)}</span>
            ) : (
              <b
                data-turned={(!areFlat && text.length > 1) || undefined}
                data-marked={marked.includes(text) || undefined}
              >
                {text}
              </b>
            )}
          </span>
        );
      })}
      {layout.margin > 0 && (
        <span role="columnheader" className={isMarginNamed ? styles.note : controls.hidden}>
          {walk === null ? strings.keysStored : <b>{walk.key}</b>}
        </span>
      )}
    </div>
  );
}

interface RowProps extends Grid {
  readonly node: NodeId;
  readonly place: number;
  /** The row is the first of another side of a partition. */
  readonly isTorn: boolean;
  /** The site whose rows begin with this one. */
  readonly site: string | undefined;
  readonly children: ReactNode;
}

function Row({ ring, layout, node, place, isTorn, site, children }: RowProps) {
  const strings = useStrings(ringStrings);
  const explained = useExplained(node);
  const { isDown, isMember } = ring.seats.find((seat) => seat.node === node)!;
  return (
    <div role="row" className={styles.row} style={{ gridRow: place + 3 }}>
      {isTorn && <Tear />}
      {site && <SiteHeading site={site} />}
      <span
        role="rowheader"
        className={styles.server}
        style={colourOf(ring, node)}
        data-out={!isMember ? 'gone' : isDown ? 'down' : undefined}
      >
        {children}
        {isDown &&
          isMember &&
          (layout.row < TWO_LINES_PX ? (
            <Zap size={10} role="img" aria-label={strings.down} />
          ) : (
            <small>{strings.down}</small>
          ))}
      </span>
      {layout.columns.map((column, index) => {
        const cell = column.cells[node];
        if (cell === undefined)
          return <i key={column.key} role="cell" className={styles.blank} style={across(index)} />;
        return (
          <i
            key={column.key}
            role="cell"
            title={strings.held(titleOf(column, strings), joinPhrases(phrasesOf(cell, strings)))}
            className={styles.cell}
            style={{ ...across(index), ...tintOf(ring, column.owner) }}
            data-state={cell.state}
            data-weight={cell.state === 'lost' ? LOSS_WEIGHT : undefined}
            data-hint={cell.home}
            data-explained={column.keys.some(explained) || undefined}
            {...pointingAt(column.key)}
          />
        );
      })}
      {layout.margin > 0 && (
        <span role="cell" className={styles.margin}>
          {ring.walk === null ? <Total {...{ ring, node }} /> : <Value {...{ ring, layout, node }} />}
        </span>
      )}
    </div>
  );
}

interface MarginProps {
  readonly ring: ServerRing;
  readonly node: NodeId;
}

/** How many keys the server stores, before and after the change. */
function Total({ ring, node }: MarginProps) {
  const cells = ring.columns.flatMap((column) => column.cells[node] ?? []);
  const now = cells.filter(({ isStored }) => isStored).length;
  const before = cells.filter(({ wasStored }) => wasStored).length;
  return (
    <>
      <span className={styles.number}>{before}</span>
      {now !== before && (
        <>
          {' '}
          → <b>{now}</b>
        </>
      )}
    </>
  );
}

const NOTED: readonly CopyState[] = ['stale', 'lost', 'conflict'];

/** The server's place in the current request, and its value of that key. */
function Value({ ring, layout, node }: MarginProps & Grid) {
  const strings = useStrings(ringStrings);
  const explained = useExplained(node);
  const { key, stops } = ring.walk!;
  const stop = stops.find((one) => one.node === node);
  if (stop === undefined) return null;
  const { order, isFallback, reason, value, copy } = stop;
  const status =
    copy && (NOTED.includes(copy.state) ? strings.states[copy.state] : copy.home && strings.hintFor(copy.home));
  const note = status ?? value.note;
  return (
    <>
      {!ring.isPlain && (
        <span className={styles.order} data-fallback={isFallback || undefined} title={reason}>
          {order}
        </span>
      )}
      <span
        className={styles.value}
        style={tintOf(ring, stops[0]!.node)}
        title={joinPhrases([value.text, value.note ?? '', stop.remark ?? ''].filter(Boolean))}
        data-state={copy?.state ?? 'none'}
        data-value={value.state}
        data-explained={explained(key)}
      >
        <span>{nameWidth(value.text) > layout.margin - ORDER_PX ? (value.short ?? value.text) : value.text}</span>{' '}
        {note && <small>{note}</small>}
      </span>
    </>
  );
}

function LiveCopies({ ring, layout: { columns, pitch } }: Grid) {
  const strings = useStrings(ringStrings);
  return (
    <div role="row" className={styles.counts} style={{ gridRow: ring.rows.length + 3 }}>
      <span role="rowheader" className={styles.note}>
        {strings.liveCopies}
      </span>
      {columns.map(({ key, live }) => (
        <span key={key} role="cell" className={controls.hidden}>
          {live}
        </span>
      ))}
      {spansOf(columns, ({ live, health }) => `${live} ${health}`).map(({ column: { live, health }, from, count }) => (
        <span key={from} aria-hidden className={styles.count} style={across(from, count)} data-health={health}>
          {count * pitch >= DIGIT_PX && live}
        </span>
      ))}
    </div>
  );
}
