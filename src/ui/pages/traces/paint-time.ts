/** Paints what a log with timestamps adds to the diagram: the time axis, the servers' roles and the periods without a leader. */
import { scaleUtc } from 'd3';
import { DAY_MS, describeBand, formatInstant } from '#app/tool-pages/traces/leader-text.ts';
import { leaderStrings } from '#app/tool-pages/traces/strings/leaders.ts';
import type { Execution, LogClock, RoleBand } from '#app/tool-pages/traces/trace.ts';
import type { Language } from '#model/language.ts';
import { laneAt } from '#ui/shared/drawing/layout.ts';
import { alongOf, widthOf, windowOf, write, type Sheet } from '#ui/shared/drawing/sheet.ts';
import { paintTicks } from '#ui/shared/drawing/ticks.ts';

/** The distance of a band from its lane's line. */
const OFFSET_PX = 8;
/** Even the shortest period stays visible. */
const SHORTEST_PX = 2;

export function paintTimeAxis(sheet: Sheet, clock: LogClock): void {
  const { extent, vertical } = sheet.layout;
  const dates = scaleUtc()
    .domain(windowOf(sheet).map((at) => clock.originMs + at))
    .ticks(Math.max(2, extent / (vertical ? 64 : 130)));
  const ticks = dates.map((date) => date.getTime() - clock.originMs);
  const hasFractions = dates.some((date) => date.getUTCMilliseconds() !== 0);
  const label = (at: number): string => {
    const text = formatInstant(clock, at);
    if (hasFractions) return text.slice(vertical ? 14 : 11);
    return clock.hasDate && (clock.originMs + at) % DAY_MS === 0 ? text.slice(5, 10) : text.slice(11, 19);
  };
  paintTicks(sheet, (at) => alongOf(sheet, at) > sheet.layout.start + 20, label, ticks);
}

/** The pixel of an event, or of the end of the logs, kept just outside the visible range. */
function pixelOf(sheet: Sheet, { times }: LogClock, event: number | null): number {
  const { start, extent } = sheet.layout;
  return Math.max(start - 4, Math.min(start + extent + 4, alongOf(sheet, times.at(event ?? -1)!)));
}

interface BandBox {
  readonly from: number;
  readonly to: number;
  readonly top: number;
  readonly size: number;
}

function boxOf(sheet: Sheet, clock: LogClock, band: RoleBand): BandBox {
  const { layout } = sheet;
  const from = pixelOf(sheet, clock, band.from);
  return {
    from,
    // The last role goes on past the last line, so that a leader that was elected there can be seen.
    to:
      band.to === null
        ? layout.start + layout.extent + 4
        : Math.max(from + SHORTEST_PX, pixelOf(sheet, clock, band.to)),
    top: laneAt(layout, band.lane) + OFFSET_PX,
    size: Math.min(layout.vertical ? 46 : band.role === 'leader' ? 32 : 20, layout.pitch / 2 - OFFSET_PX),
  };
}

export function paintLeadership(sheet: Sheet, { clock, leadership }: Execution, language: Language): void {
  if (clock === undefined || leadership === undefined) return;
  const { ctx, layout, palette } = sheet;
  ctx.fillStyle = palette('var(--bad)');
  for (const gap of leadership.statements) {
    if (gap.kind !== 'gap') continue;
    const from = pixelOf(sheet, clock, gap.event);
    const earliest = pixelOf(sheet, clock, gap.earliest ?? gap.event);
    ctx.globalAlpha = 0.07;
    ctx.fillRect(earliest, layout.ruler, from - earliest, layout.foot);
    ctx.globalAlpha = 0.2;
    ctx.fillRect(from, layout.ruler, Math.max(SHORTEST_PX, pixelOf(sheet, clock, gap.to) - from), layout.foot);
  }
  ctx.globalAlpha = 1;
  for (const band of leadership.bands) {
    const box = boxOf(sheet, clock, band);
    if (box.to < layout.start || box.from > layout.start + layout.extent) continue;
    paintBand(sheet, band, box, pixelOf(sheet, clock, band.confirmed));
    const role = leaderStrings[language].roles[band.role];
    const term = String(band.term ?? '');
    writeLabel(
      sheet,
      box,
      [describeBand(leadership, band, language), `${role} ${term}`, role, term],
      band.role === 'leader',
    );
  }
}

/** The colour shows the role, because some of the terms' colours look like a follower or a gap. */
function paintBand(
  { ctx, palette }: Sheet,
  { role }: RoleBand,
  { from, to, top, size }: BandBox,
  confirmed: number,
): void {
  const isPassive = role === 'follower' || role === 'observer';
  const colour = palette(role === 'leader' ? 'var(--accent)' : isPassive ? 'var(--ink-faint)' : 'var(--warn)');
  const solid = Math.max(from + SHORTEST_PX, confirmed);
  ctx.fillStyle = colour;
  ctx.strokeStyle = colour;
  ctx.fillRect(from, top, SHORTEST_PX, size);
  ctx.globalAlpha = isPassive ? 0.2 : 0.45;
  ctx.fillRect(from, top, solid - from, size);
  ctx.globalAlpha = isPassive ? 0.03 : 0.18;
  ctx.fillRect(solid, top, to - solid, size);
  ctx.globalAlpha = 1;
  ctx.lineWidth = 1;
  ctx.setLineDash([3, 3]);
  if (to > solid) ctx.strokeRect(solid, top + 0.5, to - solid, size - 1);
  ctx.setLineDash([]);
}

/** Writes the first of the labels that fits. */
function writeLabel(sheet: Sheet, { from, to, top, size }: BandBox, labels: readonly string[], bold: boolean): void {
  const { vertical, start } = sheet.layout;
  const begin = Math.max(from, start);
  const [width, height] = vertical ? [size, to - begin - 4] : [to - begin - 10, size];
  if (height < 10 || width < 6) return;
  const style = { fill: 'var(--ink)', size: vertical ? 10 : 12, bold, align: vertical ? 'center' : 'left' } as const;
  const label = labels.find((text) => widthOf(sheet, text, style.size, bold) <= width);
  if (label !== undefined) write(sheet, label, begin + (vertical ? 9 : 6), top + size / 2, style);
}

/** The event that began the band under a point, or null. */
export function bandAt(sheet: Sheet, { clock, leadership }: Execution, along: number, across: number): number | null {
  const band = leadership?.bands.findLast((one) => {
    const { from, to, top, size } = boxOf(sheet, clock!, one);
    return along >= from && along <= to && across >= top && across <= top + size;
  });
  return band?.from ?? null;
}
