/** The sizes of the grid of shards, and which keys fit in a cell. The page and saved pictures share them. */
import type { Size } from '#base/geometry.ts';
import { textWidth } from '#base/text-width.ts';
import type { ShardCell, ShardGroup, ShardKey, ShardRow, ShardsPanel } from '#model/panels/shards-panel.ts';

/** All sizes are in px. */
export interface GridLayout {
  /** What there is room for. */
  readonly panel: ShardsPanel;
  readonly labelWidth: number;
  readonly cell: Size;
  /** The room between cells. A move's arrow must fit in its width. */
  readonly gap: Size;
  readonly fontSize: number;
  /** In a low grid, remarks are beside their headings instead of below them. */
  readonly isLow: boolean;
}

const REMARK_FONT_PX = 12;
const KEY_GAP_PX = 10;
/** The lock and the frame of a prepared key, in em. */
const FRAME_EM = 1.9;
const LINE_HEIGHT = 1.3;
const LOW_PX = 200;

/** Whether the shard is moving or damaged, or a transaction has prepared one of its keys. */
export function isActive({ cells, move }: ShardRow): boolean {
  const isBusy = ({ state, keys, remark }: ShardCell): boolean =>
    state === 'moving' || remark?.mood === 'bad' || keys.some((key) => key.state !== 'stored');
  return move !== null || cells.some((cell) => cell !== null && isBusy(cell));
}

/** Leaves out empty shards at rest and groups without shards, unless that would leave nothing. */
function withoutUnused(panel: ShardsPanel): ShardsPanel {
  const { groups, rows, transaction } = panel;
  const used = groups.flatMap(({ remark }, column) =>
    remark?.mood === 'bad' || rows.some(({ cells }) => cells[column]) || transaction?.parts[column] ? [column] : [],
  );
  if (used.length === 0) return panel;
  const pick = <T>(items: readonly T[]): T[] => used.map((column) => items[column]!);
  const inUse = rows.filter(
    (row) => isActive(row) || row.cells.some((cell) => cell?.remark?.mood === 'warn' || cell?.keys.length),
  );
  return {
    ...panel,
    groups: pick(groups),
    rows: (inUse.length > 0 ? inUse : rows).map(({ label, cells, move }) => ({
      label,
      cells: pick(cells),
      move: move && { from: used.indexOf(move.from), to: used.indexOf(move.to) },
    })),
    transaction: transaction && { ...transaction, parts: pick(transaction.parts) },
  };
}

export function layoutGrid(whole: ShardsPanel, { width, height }: Size): GridLayout {
  const isLow = height < LOW_PX;
  const panel = isLow ? withoutUnused(whole) : whole;
  const { groups, rows, transaction } = panel;
  const labels = [...whole.rows.map(({ label }) => label), transaction?.label ?? '', transaction?.remark ?? ''];
  const hasTransactionRow = transaction !== null || (!isLow && whole.hasHadTransaction === true);
  const labelWidth = Math.ceil(Math.max(...labels.map((label) => textWidth(label, REMARK_FONT_PX)))) + 6;
  const gap = { width: groups.length > 2 || isLow ? 18 : 30, height: isLow ? 2 : rows.length > 6 ? 3 : 8 };
  const headings = (isLow ? 18 : 38) + (!hasTransactionRow ? 0 : isLow ? 22 : 48);
  const tallest = !isLow ? 92 : transaction === null ? 36 : 22;
  const cell = {
    width: (width - labelWidth - (groups.length - 1) * gap.width) / groups.length,
    height: Math.floor(Math.min(tallest, Math.max(19, (height - headings) / rows.length - gap.height))),
  };
  const fontSize = cell.height < 44 || cell.width < 115 ? 13 : cell.width < 150 ? 15 : 17;
  return { panel, labelWidth, cell, gap, fontSize, isLow };
}

/** The text for a group's configuration that fits in its heading, on one line with `beside`. */
export function configTextOf({ config }: ShardGroup, { cell }: GridLayout, beside: string): string {
  return textWidth(`${beside} ${config.text}`, REMARK_FONT_PX) <= cell.width ? config.text : config.short;
}

function keyWidth({ text, state }: ShardKey, fontSize: number): number {
  // `textWidth` errs on the wide side, most of all for the spaces and signs of an assignment.
  return 0.9 * textWidth(text, fontSize) + (state === 'stored' ? 0 : FRAME_EM * fontSize);
}

interface CellContent {
  readonly lines: readonly (readonly ShardKey[])[];
  /** The number of keys that did not fit. */
  readonly more: number;
  /** In a cell of one line, the remark has to fit beside the keys. A warning that does not makes the cell taller. */
  readonly remark: 'below' | 'beside' | 'extra' | 'none';
}

export function fitCell({ keys, remark }: ShardCell, { cell, fontSize }: GridLayout): CellContent {
  const width = cell.width - 6;
  const hasLineForRemark = remark !== null && cell.height >= LINE_HEIGHT * (fontSize + REMARK_FONT_PX);
  const height = cell.height - (hasLineForRemark ? LINE_HEIGHT * REMARK_FONT_PX : 0);
  const lineHeight = LINE_HEIGHT * fontSize + (keys.some(({ state }) => state !== 'stored') ? 6 : 0);
  const lineCount = Math.max(1, Math.floor(height / lineHeight));
  const lines: ShardKey[][] = [];
  let used = 0;
  for (const [index, key] of keys.entries()) {
    const needed = keyWidth(key, fontSize);
    const left = keys.length - index - 1;
    const countWidth = left > 0 && lines.length === lineCount ? textWidth(`+${left}`, REMARK_FONT_PX) + KEY_GAP_PX : 0;
    if (lines.length === 0 || used + needed + countWidth > width) {
      if (lines.length === lineCount) break;
      lines.push([]);
      used = 0;
    }
    lines.at(-1)!.push(key);
    used += needed + KEY_GAP_PX;
  }
  const more = keys.length - lines.flat().length;
  if (hasLineForRemark) return { lines, more, remark: 'below' };
  const fits = remark !== null && more === 0 && (used === 0 || used + textWidth(remark.text, REMARK_FONT_PX) <= width);
  const isWarning = remark?.mood === 'warn' || remark?.mood === 'bad';
  return { lines, more, remark: fits ? 'beside' : isWarning ? 'extra' : 'none' };
}
