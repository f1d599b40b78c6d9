/** The message diagram as a figure for a slide or a page: a title, rows of columns, a caption and a footnote. */
import { describeRulesOff, rulesOff } from '#app/narration/rules/rules-off.ts';
import type { Size } from '#base/geometry.ts';
import { paragraph, stack, type Block } from './drawing/blocks.ts';
import { drawCaption, footnoteOf } from './drawing/caption.ts';
import { FAINT, INK, LIGHT_COLOURS, PAPER, WARN } from './drawing/colours.ts';
import { drawNames, widthOfNames } from './drawing/draw-names.ts';
import { drawRow } from './drawing/draw-row.ts';
import { Pen } from './drawing/pen.ts';
import { svgNode, toMarkup, translate, type SvgNode } from './drawing/svg.ts';
import { Grid } from './geometry/grid.ts';
import { placeRow, type PlacedRow } from './geometry/place-row.ts';
import { wrapColumns } from './geometry/size-columns.ts';
import { LEAD_PX, type Style } from './geometry/style.ts';
import { layOut, type Layout } from './layout/layout.ts';
import type { DiagramSource, RoundRange } from './source.ts';

export interface FigureOptions {
  readonly range: RoundRange;
  readonly title: string;
  /** A sentence below the title, such as the run's conclusion. */
  readonly subtitle?: string;
  /** For a page of known width. By default, the figure gets the width at which its text is largest on a slide. */
  readonly width?: number | undefined;
}

export interface Figure extends Size {
  /** An `svg` element whose colours are the theme's variables. */
  readonly root: SvgNode;
}

/** A figure of more rounds would be several pages long. */
export const MOST_FIGURE_ROUNDS = 60;
const WIDTHS_PX = [800, 900, 1000, 1120, 1240, 1330, 1420, 1510, 1600, 1800];
const SLIDE_RATIO = 16 / 9;
const PADDING_PX = 24;
const FONTS = "'Inter Variable', Inter, 'Segoe UI', Roboto, Arial, 'Liberation Sans', sans-serif";

/** Why a range of a run with `count` rounds cannot be drawn, or null if it can. */
export function checkRange({ first, last }: RoundRange, count: number): 'no-rounds' | 'invalid' | 'too-long' | null {
  if (count === 0) return 'no-rounds';
  if (!Number.isInteger(first) || !Number.isInteger(last) || first < 1 || first > last || last > count)
    return 'invalid';
  return last - first >= MOST_FIGURE_ROUNDS ? 'too-long' : null;
}

/** The range must pass `checkRange`. */
export function drawFigure(source: DiagramSource, options: FigureOptions): Figure {
  const layout = layOut(source, options.range);
  if (options.width !== undefined) return drawAtWidth(source, layout, options, options.width);
  const slideWidthFor = ({ width, height }: Size): number => Math.max(width, height * SLIDE_RATIO);
  let best = drawAtWidth(source, layout, options, WIDTHS_PX[0]!);
  for (const width of WIDTHS_PX.slice(1)) {
    if (width >= slideWidthFor(best)) break;
    const wider = drawAtWidth(source, layout, options, width);
    if (slideWidthFor(wider) <= slideWidthFor(best)) best = wider;
  }
  return best;
}

function drawAtWidth(
  source: DiagramSource,
  layout: Layout,
  { title, subtitle = '' }: FigureOptions,
  width: number,
): Figure {
  const { branch, language } = source;
  const room = width - 2 * PADDING_PX;
  const rows = placeRows(layout, room);
  const off = rulesOff(branch, language, branch.checkStates[layout.rounds.at(-1)!.to]);
  const content = stack([
    paragraph(title, { size: 19, fill: INK, weight: 600 }, room - PADDING_PX),
    paragraph(subtitle, { size: 13.5, fill: 'var(--ink-soft)' }, room),
    paragraph(describeRulesOff(off, language), { size: 13.5, fill: WARN }, room),
    ...rows.map(rowBlock),
    drawCaption(layout, room),
    paragraph(footnoteOf(layout, rows, source.rounds.length), { size: 11.5, fill: FAINT }, room),
  ]);
  const size = { width, height: Math.ceil(content.height + 32) };
  const attributes = {
    xmlns: 'http://www.w3.org/2000/svg',
    ...size,
    viewBox: `0 0 ${size.width} ${size.height}`,
    'font-family': FONTS,
    'xml:lang': language,
  };
  const background = svgNode('rect', { ...size, fill: PAPER });
  return {
    ...size,
    root: svgNode('svg', attributes, [
      svgNode('title', {}, [title]),
      background,
      translate(PADDING_PX, 16, content.nodes),
    ]),
  };
}

/** The text of an SVG file in the light theme. */
export function printFigure({ root }: Figure): string {
  return toMarkup(root, (colour) => LIGHT_COLOURS[colour]!);
}

/** If labels find no room beside their arrows, this tries again with the lanes further apart. */
export function placeRows(layout: Layout, room: number): readonly PlacedRow[] {
  const countMisplaced = (rows: readonly PlacedRow[]): number =>
    rows.flatMap(({ heads }) => heads.flatMap(({ labels }) => labels)).length;
  const compact = placeWithPitch(layout, room, layout.lanes.length > 5 ? 52 : 64);
  if (countMisplaced(compact) === 0 || layout.lanes.length > 5) return compact;
  const spacious = placeWithPitch(layout, room, 96);
  return countMisplaced(spacious) < countMisplaced(compact) ? spacious : compact;
}

function placeWithPitch(layout: Layout, room: number, pitch: number): readonly PlacedRow[] {
  const style: Style = { form: 'figure', pitch, hasInlineLabels: true };
  const rows = wrapColumns(layout, style, room - widthOfNames(layout.lanes) - LEAD_PX);
  const grid = new Grid(layout, style, rows.flat());
  let end = 0;
  return rows.map(({ length }) => {
    end += length;
    return placeRow(grid.row(end - length, end));
  });
}

function rowBlock(row: PlacedRow): Block {
  const { grid, left, headSize } = row;
  const pen = new Pen(false);
  const namesAt = left - LEAD_PX - widthOfNames(grid.layout.lanes);
  const drawing = [...drawRow(pen, row), ...drawNames(pen, grid, namesAt)];
  return { height: headSize + grid.breadth + 18, nodes: [translate(-namesAt, headSize + 10, drawing)] };
}
