/** Draws the servers' logs for a saved picture, with one row per server. */
import { marksToExplain } from '#app/play/ask/fate.ts';
import { hasQuestions, loadInquire } from '#app/play/ask/load-inquiry.ts';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import { bySide } from '#app/run/sides.ts';
import { momentOf, type LabState } from '#app/state.ts';
import type { LogPanel } from '#model/panels/panels.ts';
import { sitesIn } from '#model/sites.ts';
import { rowLabel } from '#ui/run/panels/kinds/parts/row-names.ts';
import { labelColumn } from '#ui/run/panels/logs/labels.ts';
import { epochWordOf, findOnlyLogs } from '#ui/run/panels/logs/log-table.ts';
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import { cutToWidth, textWidth } from '#base/text-width.ts';
import type { Palette } from '#ui/shared/drawing/palette.ts';
import { epochInk } from '#app/plugins/epoch-colours.ts';
import { serversOf } from '#model/servers.ts';
import { MARGIN } from './footer.ts';
import { boxesOf, foldLogs, type LogBox } from './log-boxes.ts';
import { pictureStrings } from './strings/en.ts';
import { element } from './svg.ts';

const ROW_PX = 28;
/** The least and the greatest width of the servers' names, and of their sites' names. */
const NAME_WIDTH_PX = { least: 44, most: 130 } as const;
const MAX_CELL_WIDTH_PX = 110;
const FONT_SIZE_PX = 13;
/** The edge of a further sheet shows beside a pile. */
const SHEET_PX = 3;

/** Returns null if the subject has no logs that fit in one table. */
export function logsOf({ branch, cursor, language }: LabState): LogPanel | null {
  return findOnlyLogs(panelsOf(branch, cursor, language, { usesHistory: false }));
}

/** Leaves room for every server, so that all frames of an animation have the same size. */
export function logsHeight(state: LabState): number {
  return logsOf(state) === null ? 0 : (serversOf(state.branch).length + 3) * ROW_PX + MARGIN / 2;
}

type Mark = LogBox['mark'] | ReturnType<typeof marksToExplain>[number];
type Box = Readonly<{ x: number; y: number; width: number; height: number }>;

function drawBox(mark: Mark, box: Box, colour: string): SVGElement {
  const paint =
    mark === 'committed' || mark === 'mixed'
      ? { fill: colour, 'fill-opacity': 0.25 }
      : { fill: 'none', ...(mark === 'safe' ? { 'stroke-width': 2 } : { 'stroke-dasharray': '4 3' }) };
  const strike =
    mark === 'lost' ? [element('path', { d: `M${box.x + 4} ${box.y + box.height / 2}h${box.width - 8}` })] : [];
  return element('g', { stroke: colour }, element('rect', { ...box, ...paint, rx: 4 }), ...strike);
}

function drawKey({ language, branch }: LabState, hasArguments: boolean, colour: string): readonly SVGElement[] {
  const y = (serversOf(branch).length + 2) * ROW_PX + 8;
  let next = MARGIN;
  return (['committed', ...marksToExplain(hasArguments, [])] as const).flatMap((mark) => {
    const [x, label] = [next, panelStrings[language].logs.states[mark]];
    next += textWidth(label, FONT_SIZE_PX) + 40;
    return [
      drawBox(mark, { x, y, width: 20, height: 14 }, colour),
      element('text', { x: x + 26, y: y + 12, fill: colour }, label),
    ];
  });
}

function drawEntries({ mark, epoch, oldestEpoch }: LogBox, box: Box, palette: Palette): readonly SVGElement[] {
  const colour = palette(mark === 'mixed' ? 'var(--line-strong)' : epochInk(epoch));
  if (oldestEpoch === undefined) return [drawBox(mark, box, colour)];
  const top = { ...box, width: box.width - SHEET_PX };
  const edge = `M${box.x + top.width} ${box.y}q${SHEET_PX} 0 ${SHEET_PX} 4v${box.height - 8}q0 4 ${-SHEET_PX} 4`;
  const pile = [drawBox(mark, top, colour), element('path', { d: edge, fill: 'none', stroke: colour })];
  if (mark !== 'committed' || oldestEpoch === epoch) return pile;
  const half = { ...top, width: top.width / 2, rx: 4 };
  return [element('rect', { ...half, fill: palette(epochInk(oldestEpoch)), 'fill-opacity': 0.3 }), ...pile];
}

/** Fits a column of names. It has no width if they are all empty. */
function fitNames(names: readonly string[]): { readonly texts: readonly string[]; readonly width: number } {
  const texts = names.map((name) => cutToWidth(name, FONT_SIZE_PX, NAME_WIDTH_PX.most));
  const widest = Math.max(0, ...texts.map((text) => textWidth(text, FONT_SIZE_PX)));
  return { texts, width: widest === 0 ? 0 : Math.max(NAME_WIDTH_PX.least, Math.ceil(widest) + 8) };
}

/** The line above the first row of a site. */
function drawRule(row: number, right: number, palette: Palette): SVGElement {
  return element('rect', {
    x: MARGIN,
    y: row * ROW_PX - 0.5,
    width: right - MARGIN,
    height: 1,
    fill: palette('var(--line)'),
  });
}

export async function drawLogs(
  state: LabState,
  isAsking: boolean,
  width: number,
  palette: Palette,
): Promise<SVGElement> {
  const { plugin, branch, cursor, language } = state;
  const inquiry = hasQuestions(branch) && !isAsking ? (await loadInquire(branch.plugin))(branch, cursor) : null;
  const logs = logsOf(state);
  if (logs === null) return element('g', {});
  const { rows, columns } = foldLogs(logs.rows, inquiry);
  const ordered = bySide(rows, {}, sitesIn(momentOf(state).world.network));
  const sites = fitNames(ordered.map(({ site }) => site ?? ''));
  const names = fitNames(ordered.map(({ row }) => rowLabel(serversOf(branch), row.node)));
  const cell = Math.min(MAX_CELL_WIDTH_PX, (width - 2 * MARGIN - sites.width - names.width) / columns.length);
  const left = (column: number): number => MARGIN + sites.width + names.width + column * cell;
  const text = (x: number, row: number, content: string, colour: string, anchor = 'middle'): SVGElement =>
    element('text', { x, y: row * ROW_PX + 19, fill: palette(colour), 'text-anchor': anchor }, content);
  const fits = (label: string, span = 1): boolean => textWidth(label, FONT_SIZE_PX) <= span * cell - 8;
  const epochText = (epoch: number): string => plugin.strings[language].epochText(epoch);
  const wording = { strings: panelStrings[language].logs, epochText, fits };
  const draw = (entries: LogBox, row: number): readonly SVGElement[] => {
    const box = { x: left(entries.place) + 2, y: row * ROW_PX + 2, width: entries.span * cell - 4, height: ROW_PX - 4 };
    const label = cutToWidth(entries.label, FONT_SIZE_PX, box.width - 4);
    return [...drawEntries(entries, box, palette), text(box.x + box.width / 2, row, label, 'var(--ink)')];
  };
  const title = pictureStrings[language].logsKey(logs.title, epochWordOf(logs, plugin.strings[language]));
  const headings = columns.map((column) => labelColumn(column, logs.firstIndex ?? 1, fits));
  return element(
    'g',
    { 'font-size': FONT_SIZE_PX },
    element('rect', { width, height: 1, fill: palette('var(--line)') }),
    text(MARGIN, 0, title, 'var(--ink-soft)', 'start'),
    ...headings.map((heading, place) => text(left(place) + cell / 2, 1, heading, 'var(--ink-soft)')),
    ...ordered.flatMap(({ row, site }, number) => [
      ...(site === undefined
        ? []
        : [
            drawRule(number + 2, left(columns.length), palette),
            text(MARGIN, number + 2, sites.texts[number]!, 'var(--ink-soft)', 'start'),
          ]),
      text(MARGIN + sites.width, number + 2, names.texts[number]!, 'var(--ink)', 'start'),
      ...boxesOf(row, columns, wording).flatMap((box) => draw(box, number + 2)),
    ]),
    ...drawKey(state, inquiry?.doubt === null, palette('var(--ink-soft)')),
  );
}
