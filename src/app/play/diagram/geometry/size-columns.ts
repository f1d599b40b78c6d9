/** The length of each column, and the rows into which a figure wraps. */
import type { LabelledColumn } from '#app/play/diagram/layout/labels.ts';
import type { Layout } from '#app/play/diagram/layout/layout.ts';
import { reachesLane } from '#app/play/diagram/layout/messages.ts';
import { MARGIN_PX, NUMBER_PX, STEP_PX, type Style } from './style.ts';
import { FONT_PX, indentAfter, LINE_PX, stackedSize, widthOf, wordsInHead, wordsOf, wrapText } from './text.ts';

export interface SizedColumn extends LabelledColumn {
  readonly length: number;
  /** The length of the break that shows its silence, or 0. */
  readonly gap: number;
  /** The distance between its steps, which shrinks if there are many. */
  readonly stepLength: number;
}

const TITLE_PADDING_PX = 12;
/** The room for a decision's diamond, and around its words. */
const MARK_PADDING_PX = 30;
const LONGEST_TITLE_PX = 220;
const LONGEST_STEPS_PX = 6 * STEP_PX;
/** The length of a column that only receives messages. */
const BARE_PX = 10;
/** A strip cannot stretch to fill a row, so its labels get this much room from the start. */
const STRIP_AIR_PX = 56;
const MOST_STRETCH_PX = 130;

export function sizeColumn(column: LabelledColumn, style: Style): SizedColumn {
  const steps = Math.min(LONGEST_STEPS_PX, column.steps * STEP_PX);
  const isVertical = style.form === 'vertical';
  const usual = isVertical ? verticalLength(column, steps) : horizontalLength(column, steps, style);
  const marks = column.marks.map((text) => (isVertical ? LINE_PX : widthOf(text, FONT_PX.decision)));
  const length = Math.max(usual, ...marks.map((mark) => steps + mark + MARK_PADDING_PX));
  const gap = isVertical ? 18 : 34;
  return {
    ...column,
    length: Math.ceil(length),
    gap: column.wait > 0 ? gap : 0,
    stepLength: steps / (column.steps || 1),
  };
}

export function titleLines({ title, number }: LabelledColumn, length: number, form: Style['form']): readonly string[] {
  const room = form === 'vertical' ? MARGIN_PX - titleIndent(number) : length - TITLE_PADDING_PX;
  return wrapText(title, FONT_PX.title, room, form === 'strip' ? 1 : 2);
}

/** In a vertical strip, the title follows the number. */
export const titleIndent = (number: string): number => Math.max(NUMBER_PX, 11 + widthOf(number, FONT_PX.small));

function verticalLength(column: LabelledColumn, steps: number): number {
  const lines = titleLines(column, 0, 'vertical').length + column.labels.length;
  return Math.max(lines * LINE_PX + BARE_PX, (column.arrows.length > 0 ? 44 : BARE_PX) + steps);
}

function horizontalLength(column: LabelledColumn, steps: number, { form, hasInlineLabels }: Style): number {
  const title = column.title === '' ? BARE_PX : titleLength(column, form) + TITLE_PADDING_PX;
  if (column.arrows.length === 0) return Math.max(title, steps + BARE_PX);
  const labels = column.labels.filter(({ client }) => client === null);
  if (!hasInlineLabels) {
    const words = column.labels.slice(0, 1).map((label) => wordsInHead(label, column));
    const lengths = words.map(({ name, text }) => indentAfter(name) + widthOf(text, FONT_PX.label) + TITLE_PADDING_PX);
    return Math.max(title, 72 + steps, ...lengths);
  }
  const flight = labels.length === 0 ? 62 : 54 + 30 * labels.length;
  const lengths = column.labels.map((one) => stackedSize(wordsOf(one)).width + (one.client === null ? 18 : -12));
  return Math.max(title, Math.max(flight + steps, ...lengths) + (form === 'strip' ? STRIP_AIR_PX : 0));
}

/** A figure may break a long title into two lines. */
function titleLength({ title, number }: LabelledColumn, form: Style['form']): number {
  const words = title.split(' ');
  const widthOfWords = (from: number, to?: number): number => widthOf(words.slice(from, to).join(' '), FONT_PX.title);
  const inTwoLines = words.map((_, index) => Math.max(widthOfWords(0, index), widthOfWords(index)));
  const width = form === 'figure' && widthOfWords(0) > 130 ? Math.min(...inTwoLines) : widthOfWords(0);
  return Math.min(LONGEST_TITLE_PX, Math.max(44, width, widthOf(number, FONT_PX.small)));
}

export const totalLength = (columns: readonly SizedColumn[]): number =>
  columns.reduce((sum, { length, gap }) => sum + length + gap, 0);

/** Breaks the columns into few rows of similar length, preferably where no message is in flight, and fills each row. */
export function wrapColumns(layout: Layout, style: Style, room: number): readonly (readonly SizedColumn[])[] {
  const columns = layout.columns.map((column) => sizeColumn(column, style));
  const breakCosts = costsOfBreaks(layout);
  const best = [{ cost: 0, from: 0 }];
  for (let to = 1; to <= columns.length; to++) {
    best[to] = { cost: Infinity, from: 0 };
    for (let from = to - 1; from >= 0; from--) {
      const slack = 1 - totalLength(columns.slice(from, to)) / room;
      if (slack < 0 && from < to - 1) break;
      const cost = best[from]!.cost + ROW_COST + SLACK_COST * slack ** 2 + (breakCosts[to] ?? 0);
      if (cost < best[to]!.cost) best[to] = { cost, from };
    }
  }
  const rows: (readonly SizedColumn[])[] = [];
  for (let to = columns.length; to > 0; to = best[to]!.from)
    rows.unshift(stretch(columns.slice(best[to]!.from, to), room));
  return rows;
}

const ROW_COST = 2;
const SLACK_COST = 4;

/** The cost of beginning a row with each column. It is worse to split an arrow than to part it from its effect. */
function costsOfBreaks({ columns, places, arrows }: Layout): readonly number[] {
  const placeOf = new Map(places.map((place) => [place.seq, place]));
  const costs = columns.map(() => 0);
  for (const { sent, ended } of arrows.filter(reachesLane)) {
    const { column, step } = placeOf.get(ended)!;
    for (let index = placeOf.get(sent)!.column + 1; index <= column; index++)
      costs[index] = Math.max(costs[index]!, index < column || step > 0 ? 0.8 : 0.3) + 0.01;
  }
  return costs;
}

function stretch(row: readonly SizedColumn[], room: number): readonly SizedColumn[] {
  const busy = row.filter(({ arrows }) => arrows.length > 0);
  const extra = Math.min(MOST_STRETCH_PX, Math.max(0, room - totalLength(row)) / busy.length);
  return row.map((column) => (busy.includes(column) ? { ...column, length: column.length + extra } : column));
}
