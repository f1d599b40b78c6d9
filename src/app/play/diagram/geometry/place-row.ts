/** Places everything in a row. What cannot move comes first, and each text then takes the best space that is left. */
import type { Label } from '#app/play/diagram/layout/labels.ts';
import { isLost } from '#app/play/diagram/layout/messages.ts';
import { squareAt } from '#base/geometry.ts';
import { FreeSpace } from './free-space.ts';
import type { PlacedColumn, Row } from './grid.ts';
import { placeLabel, wholeLines, type PlacedLabel } from './place-labels.ts';
import {
  placeDecisions,
  placeIcons,
  placeLaneTexts,
  type Icon,
  type LaneText,
  type PlacedDecision,
} from './place-marks.ts';
import { routeArrows, type Route } from './routes.ts';
import { titleLines } from './size-columns.ts';
import { MARGIN_PX, type Style } from './style.ts';
import { LINE_PX } from './text.ts';

export interface Head {
  readonly column: PlacedColumn;
  readonly title: readonly string[];
  /** The labels that found no room beside their arrows, and the number of those that do not fit here either. */
  readonly labels: readonly Label[];
  readonly unlabelled: number;
}

export interface PlacedRow extends Row {
  readonly routes: readonly Route[];
  readonly icons: readonly Icon[];
  readonly decisions: readonly PlacedDecision[];
  readonly laneTexts: readonly LaneText[];
  readonly labels: readonly PlacedLabel[];
  readonly heads: readonly Head[];
  /** The size of the heads across the lanes. They lie at negative `y`. */
  readonly headSize: number;
}

const NUMBER_LINE_PX = 21;

/** A strip's heads have a fixed size, so that its lanes stay in place while it scrolls. */
export function headSizeOfStrip({ form, hasInlineLabels }: Style): number {
  return form === 'vertical' ? MARGIN_PX : NUMBER_LINE_PX + (hasInlineLabels ? 1 : 2) * LINE_PX;
}

export function placeRow(row: Row): PlacedRow {
  const { grid } = row;
  const { form, hasInlineLabels } = grid.style;
  const space = new FreeSpace(row);
  const routes = routeArrows(row);
  for (const { message, lines, hasTip } of routes) {
    if (grid.halfWidthAt(grid.laneOf(message.from), message.sent) === 1) space.reserve(squareAt(lines[0]![0], 2));
    const endsOnLine = message.fate === 'received' && grid.halfWidthAt(grid.laneOf(message.to), message.ended) === 1;
    if (hasTip && (isLost(message) || endsOnLine)) space.reserve(squareAt(lines.at(-1)![1], 6));
  }
  const lines = routes.flatMap(wholeLines);
  const icons = placeIcons(row, space);
  const decisions = placeDecisions(row, lines, space);
  const laneTexts = grid.lanes.flatMap((lane) => placeLaneTexts(row, lane, lines, space));
  const labels = row.columns.flatMap((column) =>
    column.labels.flatMap((label) => placeLabel(grid, column, label, routes, space) ?? []),
  );
  const room = { figure: 3, strip: hasInlineLabels ? 0 : 1, vertical: Infinity }[form];
  const heads = row.columns.map((column): Head => {
    const rest = column.labels.filter((label) => !labels.some((placed) => placed.label === label));
    const title = titleLines(column, column.length, form);
    return { column, title, labels: rest.slice(0, room), unlabelled: Math.max(0, rest.length - room) };
  });
  const lineCount = Math.max(1, ...heads.map((head) => head.title.length + head.labels.length));
  const headSize = form === 'figure' ? NUMBER_LINE_PX + lineCount * LINE_PX : headSizeOfStrip(grid.style);
  return { ...row, routes, icons, decisions, laneTexts, labels, heads, headSize };
}
