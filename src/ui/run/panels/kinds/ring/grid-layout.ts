/** Fits the grid of copies into its picture. Columns shrink and then merge, so that it never scrolls. Lengths are in px. */
import type { Sided } from '#app/run/sides.ts';
import type { Size } from '#base/geometry.ts';
import { displayWidth } from '#base/display-width.ts';
import {
  COPY_STATES,
  type CopyState,
  type KeyColumn,
  type KeyCopy,
  type ServerRing,
} from '#model/panels/server-ring.ts';

/** The states in which a replica lacks something. */
export const FLAWS: readonly CopyState[] = ['stale', 'missing', 'lost'];

const PITCH_PX = { least: 4, named: 10.5, most: 44 } as const;
const HEIGHT_PX = { tiny: 200, low: 400, names: 34, fewNames: 16, counts: 20, legendLine: 18, mostPerRow: 54 } as const;
const FOOTER_PX = { none: 0, summary: 74, comparison: 88, lowComparison: 58 } as const;
const MARGIN_PX = { narrow: 82, wide: 100, most: 190 } as const;
const LEGEND_ITEM_PX = 76;
const LETTER_PX = 7;
const MANY_ROWS = 7;
/** The room between two sides of a partition. */
export const TEAR_PX = 10;
/** The room for a site's heading, with its name and without. */
const HEADING_PX = { named: 18, low: 3 } as const;

/** The servers in the order of their rows. */
export type RowOrder = readonly Sided<{ readonly node: string }>[];

/** One key, or several neighbours with their worst state. */
export interface GridColumn extends KeyColumn {
  readonly keys: readonly string[];
}

export type GridLayout = ReturnType<typeof layoutGrid>;

export function layoutGrid(
  { width, height }: Size,
  { rows, columns: keys, change }: Pick<ServerRing, 'rows' | 'columns' | 'change'>,
  { order = [], namesWidth = 0 }: { readonly order?: RowOrder; readonly namesWidth?: number } = {},
) {
  const [isTiny, isLow] = [height < HEIGHT_PX.tiny, height < HEIGHT_PX.low];
  const isCrowded = rows.length > MANY_ROWS;
  const left = Math.max(isTiny ? 34 : 42, isTiny ? 0.7 * namesWidth : namesWidth);
  const heading = isLow ? HEADING_PX.low : HEADING_PX.named;
  const dividers = order.reduce((sum, { isTorn, site }) => sum + (isTorn ? TEAR_PX : 0) + (site ? heading : 0), 0);
  const unused = Math.min(MARGIN_PX.most, width - left - PITCH_PX.most * keys.length);
  const needsRoom = PITCH_PX.named * keys.length > width - left - MARGIN_PX.wide;
  const margin = isTiny && isCrowded ? 0 : Math.max(unused, isLow || needsRoom ? MARGIN_PX.narrow : MARGIN_PX.wide);
  const room = Math.max(PITCH_PX.least, width - left - margin);
  const perColumn = Math.ceil(keys.length / Math.floor(room / PITCH_PX.least));
  const columns = Array.from({ length: Math.ceil(keys.length / perColumn) }, (_, i) =>
    merge(keys.slice(i * perColumn, (i + 1) * perColumn)),
  );
  const pitch = Math.min(PITCH_PX.most, room / columns.length);
  const states = COPY_STATES.filter((state) =>
    columns.some(({ cells }) =>
      rows.some((node) => cells[node]?.state === state || (state === 'hint' && cells[node]?.home !== undefined)),
    ),
  );
  const namesAll = !isTiny && pitch >= PITCH_PX.named;
  const head = isTiny ? 0 : namesAll ? HEIGHT_PX.names : HEIGHT_PX.fewNames;
  const legendLines = Math.ceil(((states.length + (perColumn > 1 ? 2 : 0)) * LEGEND_ITEM_PX) / width);
  const rowGap = isTiny ? (isCrowded ? 1 : 2) : isLow || isCrowded ? 3 : 5;
  const below = isTiny ? 0 : HEIGHT_PX.counts + 10 + legendLines * HEIGHT_PX.legendLine;
  const free = height - head - 5 - below - (rows.length + 2) * rowGap - dividers;
  const compares = change?.comparison !== undefined && !isTiny && free - FOOTER_PX.lowComparison >= 12 * rows.length;
  const footer: keyof typeof FOOTER_PX = compares
    ? isLow
      ? 'lowComparison'
      : 'comparison'
    : isLow
      ? 'none'
      : 'summary';
  const row = Math.max(6, Math.min(HEIGHT_PX.mostPerRow, Math.floor((free - FOOTER_PX[footer]) / rows.length)));
  return { isTiny, columns, perColumn, states, namesAll, footer, left, margin, pitch, head, heading, row, rowGap };
}

function merge(keys: readonly KeyColumn[]): GridColumn {
  const cells: { [node: string]: KeyCopy } = {};
  for (const [node, cell] of keys.flatMap((one) => Object.entries(one.cells))) {
    const known = cells[node] ?? cell;
    const isWorse = COPY_STATES.indexOf(cell.state) >= COPY_STATES.indexOf(known.state);
    // The hint of either cell is kept.
    cells[node] = isWorse ? { ...known, ...cell } : { ...cell, ...known };
  }
  return {
    // The first key's moves are a fair sample. Marking a column if any of its keys moves would exaggerate.
    ...keys[0]!,
    keys: keys.map(({ key }) => key),
    cells,
    live: Math.min(...keys.map(({ live }) => live)),
    health: (['critical', 'short'] as const).find((worst) => keys.some(({ health }) => health === worst)) ?? 'full',
  };
}

/** Groups the neighbouring columns for which `valueOf` gives the same text. */
export function spansOf(columns: readonly GridColumn[], valueOf: (column: GridColumn) => string | undefined) {
  const starts = columns.flatMap((column, i) => (i === 0 || valueOf(column) !== valueOf(columns[i - 1]!) ? [i] : []));
  return starts.map((from, i) => ({ column: columns[from]!, from, count: (starts[i + 1] ?? columns.length) - from }));
}

export const nameWidth = (key: string): number => LETTER_PX * displayWidth(key);

/** The names above narrow columns, by index: the `wanted` keys, and then those with a flaw, as far as they have room. */
export function chooseNames({ columns, pitch }: GridLayout, wanted: readonly string[]): ReadonlyMap<number, string> {
  const flawed = columns.filter(
    ({ keys, cells }) => keys.length === 1 && Object.values(cells).some(({ state }) => FLAWS.includes(state)),
  );
  const names = new Map<number, string>();
  for (const key of [...wanted, ...flawed.map((column) => column.key)]) {
    const index = columns.findIndex(({ keys }) => keys.includes(key));
    const isClear = [...names].every(
      ([at, other]) => Math.abs(at - index) * pitch >= (nameWidth(key) + nameWidth(other)) / 2 + 4,
    );
    if (index >= 0 && isClear) names.set(index, key);
  }
  return names;
}
