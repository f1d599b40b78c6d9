/** Draws the grid of shards below a saved cluster. */
import { epochColour } from '#app/plugins/epoch-colours.ts';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import type { LabState } from '#app/state.ts';
import type { Size } from '#base/geometry.ts';
import { joinPhrases } from '#base/prose.ts';
import { cutToWidth } from '#base/text-width.ts';
import type { Remark, ShardCell, ShardsPanel } from '#model/panels/shards-panel.ts';
import { configTextOf, fitCell, layoutGrid } from '#ui/run/panels/kinds/shards/layout.ts';
import type { Palette } from '#ui/shared/drawing/palette.ts';
import { MARGIN } from './footer.ts';
import { element, moved } from './svg.ts';

const ROW_PX = 30;
/** The groups' headings and the transaction. */
const HEADINGS_PX = 86;
const MIN_HEIGHT_PX = 200;

export function shardsOf({ branch, cursor, language }: LabState): ShardsPanel | undefined {
  return panelsOf(branch, cursor, language, { usesHistory: false }).find((panel) => panel.type === 'shards');
}

export const shardsHeight = ({ rows }: ShardsPanel): number =>
  Math.max(MIN_HEIGHT_PX, HEADINGS_PX + rows.length * ROW_PX);

function inkOf(remark: Remark | null): string {
  const mood = remark?.mood ?? 'plain';
  return mood === 'plain' || mood === 'muted' ? 'var(--ink-soft)' : `var(--${mood})`;
}

function paintOf(
  cell: ShardCell | null,
  colour: string,
  palette: Palette,
): { readonly [name: string]: string | number } {
  if (cell === null) return { fill: palette('var(--surface-sunken)') };
  if (cell.remark?.mood === 'bad') return { fill: palette('var(--bad-soft)'), stroke: palette('var(--bad)') };
  if (cell.state === 'moving') return { fill: 'none', stroke: palette(colour), 'stroke-dasharray': '4 3' };
  return { fill: palette(colour), 'fill-opacity': cell.state === 'served' ? 0.24 : 0.08 };
}

export function drawShards(panel: ShardsPanel, { width, height }: Size, palette: Palette): SVGElement {
  const { groups, transaction } = panel;
  const layout = layoutGrid(panel, { width: width - 2 * MARGIN, height });
  const { labelWidth, gap } = layout;
  // The transaction's row is always reserved, so that the rows keep their places in an animation.
  const step = (height - HEADINGS_PX) / panel.rows.length;
  const cell = { width: layout.cell.width, height: step - 4 };
  const left = (column: number): number => labelWidth + column * (cell.width + gap.width);
  const span = (text: string, ink: string, weight = 400): SVGElement =>
    element('tspan', { fill: palette(ink), 'font-weight': weight }, text);
  /** Column -1 has the labels. */
  const write = (column: number, text: string, ink: string, remark: Remark | null = null): SVGElement => {
    const place = column < 0 ? {} : { x: left(column) + cell.width / 2, 'text-anchor': 'middle' };
    const parts = [span(text, ink, column < 0 ? 400 : 600), span(remark ? ` ${remark.text}` : '', inkOf(remark))];
    return element('text', { ...place, y: cell.height / 2 + 4.5, 'font-size': 13 }, ...parts);
  };
  const drawCell = (shown: ShardCell | null, column: number): readonly SVGElement[] => {
    const paint = paintOf(shown, epochColour(groups[column]!.epoch), palette);
    const box = element('rect', { x: left(column), ...cell, rx: 6, ...paint });
    if (shown === null) return [box];
    const { lines, more, remark } = fitCell(shown, { ...layout, fontSize: 14, cell: { ...cell, height: 0 } });
    const keys = lines.flat().map(({ text }) => cutToWidth(text, 12, cell.width - (more > 0 ? 30 : 0)));
    const text = joinPhrases(keys) + (more > 0 ? ` +${more}` : '');
    return [box, write(column, text, 'var(--ink)', remark === 'beside' ? shown.remark : null)];
  };
  const drawArrow = (from: number, to: number): SVGElement => {
    const [low, high] = [left(Math.min(from, to)) + cell.width + 3, left(Math.max(from, to)) - 3];
    const [start, end, back] = from < to ? [low, high, -5] : [high, low, 5];
    const d = `M${start} ${cell.height / 2}H${end}m${back} -5l${-back} 5l${back} 5`;
    return element('path', { d, fill: 'none', stroke: palette('var(--ink)'), 'stroke-width': 2 });
  };
  const lines = [
    groups.map((group, column) =>
      write(
        column,
        group.label,
        epochColour(group.epoch),
        group.remark ?? { text: configTextOf(group, layout, group.label), mood: 'muted' },
      ),
    ),
    ...panel.rows.map(({ label, cells, move }) => [
      write(-1, label, 'var(--ink-soft)'),
      ...cells.flatMap(drawCell),
      ...(move === null ? [] : [drawArrow(move.from, move.to)]),
    ]),
    transaction === null
      ? []
      : [
          write(-1, transaction.label, 'var(--ink-soft)'),
          ...transaction.parts.flatMap((part, column) =>
            part === null ? [] : [write(column, part.text, inkOf(part), { text: part.role, mood: 'muted' })],
          ),
        ],
  ];
  return moved(MARGIN, 38 - step, ...lines.map((parts, row) => moved(0, row * step, ...parts)));
}
