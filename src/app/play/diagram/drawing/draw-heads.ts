/** Draws the columns: their backgrounds, numbers and titles, and the labels that are not beside their arrows. */
import type { PlacedColumn } from '#app/play/diagram/geometry/grid.ts';
import type { Head, PlacedRow } from '#app/play/diagram/geometry/place-row.ts';
import { boxBetween, type Point } from '#base/geometry.ts';
import { titleIndent } from '#app/play/diagram/geometry/size-columns.ts';
import { NUMBER_PX } from '#app/play/diagram/geometry/style.ts';
import { FONT_PX, indentAfter, LINE_PX, shorten, wordsInHead } from '#app/play/diagram/geometry/text.ts';
import type { Millis } from '#model/protocol.ts';
import { BAD, FAINT, INK, SHADE, WARN } from './colours.ts';
import { stroke, write, type Pen } from './pen.ts';
import type { SvgNode } from './svg.ts';

const SMALL = { size: FONT_PX.small, fill: FAINT };
const TITLE_COLOURS = { protocol: INK, fault: WARN, violation: BAD, failure: BAD };

export function drawColumns(pen: Pen, row: PlacedRow, current: PlacedColumn | undefined): SvgNode[] {
  const [top, bottom] = [-row.headSize, row.grid.breadth];
  const nodes = pen.isVertical ? [] : [pen.rect(boxBetween(row.left, row.right, top, 0), { fill: SHADE })];
  for (const column of row.columns) {
    const { x, length, fold, title, arrows } = column;
    const fill = column === current ? 'var(--accent-soft)' : SHADE;
    if (column === current || fold !== null) nodes.push(pen.rect(boxBetween(x, x + length, top, bottom), { fill }));
    if (title !== '' || arrows.length > 0) nodes.push(pen.across(x, top, bottom, stroke('var(--line)', 1)));
  }
  return nodes;
}

export function drawHead(pen: Pen, { headSize }: PlacedRow, head: Head, isCurrent: boolean): SvgNode[] {
  const { column, title, labels, unlabelled } = head;
  const { round, number, length } = column;
  const corner = pen.onScreen({ x: column.x, y: -headSize });
  const at = (x: number, y: number): Point => ({ x: corner.x + x, y: corner.y + y });
  const [left, top] = pen.isVertical ? [titleIndent(number), 12] : [7, 25];
  const room = (pen.isVertical ? headSize : length - 3) - left;
  const usual = round === null ? FAINT : TITLE_COLOURS[round.kind];
  const font = { size: FONT_PX.title, fill: isCurrent ? 'var(--accent)' : usual, weight: round === null ? 400 : 600 };
  return [
    ...write(number, at(7, pen.isVertical ? top : 11), {
      ...SMALL,
      weight: 500,
      ...(isCurrent && { fill: font.fill }),
    }),
    ...title.flatMap((line, index) => write(line, at(left, top + index * LINE_PX), font)),
    ...labels.flatMap((label, index) => {
      const words = wordsInHead(label, column);
      const y = top + (title.length + index) * LINE_PX;
      const name = shorten(words.name, FONT_PX.small, room);
      const rest = room - indentAfter(name);
      const text = shorten(words.text, FONT_PX.label, Math.max(1, rest));
      const hasRoom = rest > 2 * FONT_PX.label || (text === words.text && rest > FONT_PX.label);
      return [
        ...write(name, at(left, y), { size: FONT_PX.small, fill: label.colour, weight: 600 }),
        ...write(hasRoom ? text : '', at(left + indentAfter(name), y), {
          size: FONT_PX.label,
          fill: label.colour,
          weight: 500,
        }),
      ];
    }),
    ...write(unlabelled > 0 ? `+${unlabelled}` : '', at(length - 8, 11), { ...SMALL, anchor: 'end' }),
    ...drawWait(pen, column, at),
  ];
}

function drawWait(pen: Pen, { wait, length, gap }: PlacedColumn, at: (x: number, y: number) => Point): SvgNode[] {
  if (gap === 0) return [];
  const [amount, unit] = formatWait(wait);
  const middle = length + gap / 2;
  if (pen.isVertical) return write(`+${amount} ${unit}`, at(NUMBER_PX, middle - 2), SMALL);
  const font = { ...SMALL, anchor: 'middle' } as const;
  return [...write(`+${amount}`, at(middle - 1, 11), font), ...write(unit, at(middle - 1, 25), font)];
}

function formatWait(wait: Millis): readonly [amount: number, unit: string] {
  if (wait < 1_000) return [Math.round(wait), 'ms'];
  return [wait < 10_000 ? Math.round(wait / 100) / 10 : Math.round(wait / 1_000), 's'];
}
