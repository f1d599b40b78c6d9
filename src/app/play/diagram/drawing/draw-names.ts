/** Draws the names before the lanes, and those of their sites. */
import type { Grid } from '#app/play/diagram/geometry/grid.ts';
import { FONT_PX, shorten, widthOf } from '#app/play/diagram/geometry/text.ts';
import type { Lane } from '#app/play/diagram/layout/lanes.ts';
import { siteRunsOf } from '#app/play/tracks/site-runs.ts';
import { shortNames } from '#app/run/short-names.ts';
import { FAINT, GREY, INK } from './colours.ts';
import { stroke, write, type Pen } from './pen.ts';
import type { SvgNode } from './svg.ts';

const LONGEST_NAME_PX = 90;
/** The height of the sites' names above vertical lanes. */
const SITE_ROW_PX = 16;

/** The room that the names need before horizontal lanes. */
export function widthOfNames(lanes: readonly Lane[]): number {
  const widths = namesFor(lanes, LONGEST_NAME_PX).map((name) => widthOf(name, FONT_PX.node));
  return roomForSites(lanes, false) + Math.ceil(Math.min(LONGEST_NAME_PX, Math.max(20, ...widths))) + 12;
}

/** The room that the sites take before the nodes' names. */
export function roomForSites(lanes: readonly Lane[], isVertical: boolean): number {
  const widths = lanes.flatMap(({ site }) => (site === undefined ? [] : [widthOf(site, FONT_PX.small)]));
  if (widths.length === 0) return 0;
  return isVertical ? SITE_ROW_PX : Math.ceil(Math.min(LONGEST_NAME_PX, Math.max(...widths))) + 14;
}

/** If a server's name does not fit even in the small font, all lose the parts that they share. */
function namesFor(lanes: readonly Lane[], room: number): readonly string[] {
  const servers = lanes.flatMap(({ name, isClient }) => (isClient ? [] : [name]));
  const short = servers.some((name) => widthOf(name, FONT_PX.small) > room) ? shortNames(servers) : undefined;
  return lanes.map(({ name }) => short?.get(name) ?? name);
}

/** Writes the names from the position `x` on. */
export function drawNames(pen: Pen, grid: Grid, x: number): SvgNode[] {
  const { lanes, style } = grid;
  const room = pen.isVertical ? style.pitch - 2 : LONGEST_NAME_PX;
  const start = x + roomForSites(lanes, pen.isVertical);
  const names = namesFor(lanes, room).flatMap((name, index) => {
    const { y, isClient } = lanes[index]!;
    const size = widthOf(name, FONT_PX.node) > room ? FONT_PX.small : FONT_PX.node;
    const font = { size, fill: isClient ? FAINT : INK, weight: 600 };
    return write(
      shorten(name, size, room),
      pen.onScreen({ x: start, y }),
      pen.isVertical ? { ...font, anchor: 'middle' } : font,
    );
  });
  return [...drawSites(pen, grid, start), ...names];
}

/** Each site has its name and a line along the names of its servers, which are written at `x`. */
function drawSites(pen: Pen, { lanes, style }: Grid, x: number): SvgNode[] {
  const reach = Math.min(pen.isVertical ? 20 : 12, 0.4 * style.pitch);
  return siteRunsOf(lanes).flatMap(({ site, first, last }) => {
    const [top, bottom] = [lanes[first]!.y - reach, lanes[last]!.y + reach];
    const room = pen.isVertical ? (last - first + 1) * style.pitch : LONGEST_NAME_PX;
    const place = pen.onScreen({ x: x - (pen.isVertical ? 20 : 14), y: (top + bottom) / 2 });
    const font = { size: FONT_PX.small, fill: FAINT, anchor: pen.isVertical ? 'middle' : 'end' } as const;
    return [
      pen.across(x - (pen.isVertical ? 11 : 7), top, bottom, stroke(GREY, 1)),
      ...write(shorten(site, FONT_PX.small, room), place, font),
    ];
  });
}
