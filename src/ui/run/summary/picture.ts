/** Lays out the picture of a run as plain shapes, which the page and a saved picture both draw. */
import { scaleLinear } from 'd3';
import type { RunSummary } from '#app/play/summary/run-summary.ts';
import type { Period, SummarisedRun } from '#app/play/summary/summarise-branch.ts';
import { epochColour } from '#app/plugins/epoch-colours.ts';
import { displayWidth } from '#base/display-width.ts';
import { roughDuration } from '#base/english.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { summaryViewStrings } from './strings/en.ts';

/** Colours are CSS values. */
export type Shape =
  | {
      readonly kind: 'rect';
      readonly x: number;
      readonly y: number;
      readonly width: number;
      readonly height: number;
      readonly rx: number;
      readonly fill: string;
      readonly stroke?: string;
    }
  | {
      readonly kind: 'text';
      readonly x: number;
      readonly y: number;
      readonly text: string;
      readonly fill: string;
      readonly isBold?: boolean;
    };

export interface PictureContent extends SummarisedRun {
  readonly remarks: readonly { readonly at: Millis; readonly text: string }[];
  /** What follows a leader's name, such as `Dublin · term 2`. */
  readonly describeLeader: (leader: NodeId, epoch: number) => string;
  readonly strings: typeof summaryViewStrings.en.picture;
}

export const FONT_PX = 12;
const CHARACTER_PX = 6.9;
const LINE_PX = 17;
const BAR_PX = 18;
const BAND_PX = 26;
const PADDING_PX = 14;
const MOST_LABEL_LINES = 3;
const MOST_CLIENTS = 3;
/** A narrower picture has no room for the names of its rows. */
const NARROW_PX = 600;

const widthOf = (text: string): number => CHARACTER_PX * displayWidth(text);

interface Label {
  readonly x: number;
  readonly text: string;
  readonly colour: string;
}

class Drawing {
  readonly shapes: Shape[] = [];
  /** Where the next row begins. */
  top = PADDING_PX;
  readonly width: number;
  readonly left: number;
  readonly right: number;
  readonly x = scaleLinear();

  constructor(width: number, end: Millis, rowNames: readonly string[]) {
    this.width = width;
    this.left = PADDING_PX + (width < NARROW_PX ? 0 : Math.max(0, ...rowNames.map(widthOf)) + PADDING_PX);
    this.right = width - PADDING_PX;
    this.x.domain([0, Math.max(1, end)]).range([this.left, this.right]);
  }

  text(x: number, y: number, text: string, fill: string, isBold = false): void {
    this.shapes.push({ kind: 'text', x, y, text, fill, isBold });
  }

  /** Hides the lines that would run through a text. */
  clear(x: number, y: number, width: number, height: number): void {
    this.shapes.push({ kind: 'rect', x, y, width, height, rx: 0, fill: 'var(--surface-sunken)' });
  }

  line(x: number, from: number, to: number, fill: string): void {
    this.shapes.push({ kind: 'rect', x: x - 0.5, y: from, width: 1.25, height: to - from, rx: 0, fill });
  }

  /** Begins a row that is `height` high, and returns its top. */
  row(name: string, height: number): number {
    const { top, left, right } = this;
    if (this.width >= NARROW_PX) this.text(PADDING_PX, top + height / 2 + 4, name, 'var(--ink-faint)');
    this.shapes.push({
      kind: 'rect',
      x: left,
      y: top + height / 2 - 1,
      width: right - left,
      height: 2,
      rx: 0,
      fill: 'var(--line)',
    });
    this.top += height + 6;
    return top;
  }

  /** Returns the bar's left edge and width. */
  bar({ from, to }: { from: Millis; to: Millis }, y: number, height: number, paint: { fill: string; stroke?: string }) {
    const width = Math.max(3, this.x(to) - this.x(from));
    const x = Math.min(this.x(from), this.right - width);
    this.shapes.push({ kind: 'rect', x, y, width, height, rx: Math.min(5, width / 2), ...paint });
    return { x, width };
  }

  /**
   * Puts each label on the first line that has room, to the right of its mark or else to the left. A label without room
   * is left out, because the table has it too. Returns the line of each label, or -1.
   */
  labels(labels: readonly Label[], isBold: boolean): readonly number[] {
    const ends: number[] = [];
    const lines = labels.map(({ x, text, colour }) => {
      const width = widthOf(text);
      const start = x + 6 + width <= this.width - 4 ? x + 6 : x - 6 - width;
      const free = ends.findIndex((end) => end < Math.min(start, x) - 4);
      const line = free < 0 ? ends.length : free;
      if (start < 4 || line >= MOST_LABEL_LINES) return -1;
      ends[line] = Math.max(x, start + width);
      const y = this.top + LINE_PX * line;
      this.clear(start - 2, y + 1, width, LINE_PX - 2);
      this.text(start, y + FONT_PX, text, colour, isBold);
      return line;
    });
    this.top += LINE_PX * ends.length + (ends.length > 0 ? 6 : 0);
    return lines;
  }
}

export function layOutPicture(content: PictureContent, width: number): { shapes: readonly Shape[]; height: number } {
  const { run, summary, strings } = content;
  const clients = [...new Set(run.notableWaits.map(({ client }) => client))].slice(0, MOST_CLIENTS);
  const names = [...(summary.hasLeader ? [strings.leader, strings.outage] : []), ...clients.map(strings.waits)];
  const drawing = new Drawing(width, run.periods.at(-1)!.to, names);
  const marks = drawActions(drawing, summary);
  if (summary.hasLeader) {
    drawLeaders(drawing, content);
    drawSpans(drawing, strings.outage, run.outages, { fill: 'var(--warn)' }, 'var(--epoch-ink)');
  }
  // On a phone, an unnamed row of waits would be taken for outages.
  for (const client of width < NARROW_PX && summary.hasLeader ? [] : clients) {
    const waits = run.notableWaits.filter((wait) => wait.client === client);
    drawSpans(
      drawing,
      strings.waits(client),
      waits,
      { fill: 'var(--warn-soft)', stroke: 'var(--warn)' },
      'var(--warn)',
    );
  }
  if (names.length === 0) drawing.row('', BAR_PX);
  drawAxis(drawing);
  drawRemarks(drawing, content);
  return { shapes: [...marks, ...drawing.shapes], height: drawing.top + PADDING_PX / 2 };
}

/** Returns the lines from the labels down to the first row, which belong behind everything else. */
function drawActions(drawing: Drawing, { rows }: RunSummary): readonly Shape[] {
  const labels = rows
    .filter(({ periods }) => periods[0]!.actions.length > 0)
    .map((row): Label => {
      const colour = row.isOutage ? 'var(--warn)' : 'var(--ink-soft)';
      return { x: drawing.x(row.periods[0]!.from), text: row.cause, colour };
    });
  const { top } = drawing;
  const lines = drawing.labels(labels, true);
  const count = drawing.shapes.length;
  for (const [index, { x, colour }] of labels.entries())
    drawing.line(
      x,
      lines[index]! < 0 ? drawing.top - 6 : top + LINE_PX * lines[index]!,
      drawing.top + BAR_PX / 2,
      colour,
    );
  return drawing.shapes.splice(count);
}

function tenuresIn(periods: readonly Period[]): readonly Period[] {
  const tenures: Period[] = [];
  for (const [index, period] of periods.entries()) {
    if (period.leader === null) continue;
    const before = periods[index - 1];
    const isContinued = before?.leader === period.leader && before.epoch === period.epoch;
    tenures.push(isContinued ? { ...tenures.pop()!, to: period.to } : period);
  }
  return tenures;
}

function drawLeaders(drawing: Drawing, { run, strings, describeLeader }: PictureContent): void {
  const y = drawing.row(strings.leader, BAND_PX);
  for (const tenure of tenuresIn(run.periods)) {
    const leader = tenure.leader!;
    const { x, width } = drawing.bar(tenure, y, BAND_PX, { fill: epochColour(tenure.epoch) });
    const texts = [`${leader} · ${describeLeader(leader, tenure.epoch!)}`, leader];
    const text = texts.find((one) => widthOf(one) + 12 < width);
    if (text !== undefined) drawing.text(x + 8, y + BAND_PX / 2 + 4, text, 'var(--epoch-ink)', true);
  }
}

/** A span's length is written inside it, or else after it. */
function drawSpans(
  drawing: Drawing,
  name: string,
  spans: readonly { readonly from: Millis; readonly to: Millis }[],
  paint: { readonly fill: string; readonly stroke?: string },
  ink: string,
): void {
  const y = drawing.row(name, BAR_PX);
  for (const [index, span] of spans.entries()) {
    const { x, width } = drawing.bar(span, y, BAR_PX, paint);
    const text = roughDuration(span.to - span.from);
    const next = spans[index + 1] === undefined ? drawing.right : drawing.x(spans[index + 1]!.from);
    if (widthOf(text) + 6 <= width) drawing.text(x + (width - widthOf(text)) / 2 + 2, y + 13, text, ink, true);
    else if (x + width + widthOf(text) + 10 < next) {
      drawing.clear(x + width + 1, y, widthOf(text) + 6, BAR_PX);
      drawing.text(x + width + 5, y + 13, text, 'var(--warn)', true);
    }
  }
}

function drawAxis(drawing: Drawing): void {
  for (const tick of drawing.x.ticks(drawing.width < NARROW_PX ? 3 : 7).filter(Number.isInteger)) {
    const text = drawing.x.domain()[1]! < 2_000 ? `${tick} ms` : `${tick / 1_000} s`;
    const centred = drawing.x(tick) - widthOf(text) / 2;
    const x = Math.max(drawing.left, Math.min(centred, drawing.right - widthOf(text)));
    drawing.text(x, drawing.top + FONT_PX, text, 'var(--ink-faint)');
  }
  drawing.top += LINE_PX + 4;
}

/** A remark that is too long for the picture is only in the table. */
function drawRemarks(drawing: Drawing, { remarks, strings }: PictureContent): void {
  if (drawing.width < NARROW_PX) return;
  const labels = remarks.map(({ at, text }): Label => {
    return { x: Math.min(drawing.x(at), drawing.right), text: strings.quote(text), colour: 'var(--ink)' };
  });
  const { top } = drawing;
  for (const [index, line] of drawing.labels(labels, false).entries())
    if (line >= 0) drawing.line(labels[index]!.x, top - 3, top + LINE_PX * (line + 1), 'var(--line-strong)');
}
