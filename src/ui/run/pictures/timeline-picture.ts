/** Draws the timeline as SVG by running the page's painters on a recording context. */
import { Context } from 'svgcanvas';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { clientsOf } from '#app/run/branch.ts';
import type { LabState } from '#app/state.ts';
import type { TimelineState } from '#app/screen/timeline.ts';
import { cutToWidth } from '#base/text-width.ts';
import { matchesOf } from '#ui/run/timeline/filter.ts';
import { placeFlags, type PlacedFlag } from '#ui/run/timeline/flags/flag-places.ts';
import { layoutOf, ROW } from '#ui/shared/drawing/layout.ts';
import { extraRoomForNames } from '#ui/run/timeline/diagram/paint-names.ts';
import { paint } from '#ui/run/timeline/diagram/paint.ts';
import { sceneOf } from '#ui/run/timeline/diagram/scene-of.ts';
import type { Scene } from '#ui/run/timeline/diagram/scene.ts';
import { extendTracks, tracksOf, type Tracks } from '#app/play/tracks/tracks.ts';
import { serversOf } from '#model/servers.ts';
import { timelineStrings } from '#ui/run/timeline/strings/en.ts';
import { alongOf, write } from '#ui/shared/drawing/sheet.ts';
import type { Paper } from './paper.ts';
import type { TimeRange } from './time-range.ts';
import { removeCoveredTexts, writeMessageNames } from './timeline-labels.ts';

export type TimelineFilter = Pick<TimelineState, 'query' | 'hideHeartbeats' | 'order'>;

interface Options extends Paper {
  readonly width: number;
  readonly height: number;
  readonly range: TimeRange;
  readonly filter: TimelineFilter;
}

/** The room before and after the range. */
const PADDING_PX = 20;
const FLAG_LABEL_PX = 170;

export function timelineHeight({ branch }: LabState): number {
  return Math.max(250, 78 + 38 * (serversOf(branch).length + clientsOf(branch).length));
}

export function drawTimeline(
  state: LabState,
  { width, height, range, filter, palette, font, host }: Options,
): SVGElement {
  const tracks = tracksOf(state.branch, viewOf(state.plugin, state.language));
  extendTracks(tracks, state.branch, state.length);
  const layout = layoutOf(width, height, tracks.lanes.length, false, extraRoomForNames(tracks.lanes, false));
  const scale = chooseScale(tracks, range, layout.extent - PADDING_PX);
  const viewport = { start: range.from - PADDING_PX / scale, scale, extent: layout.extent };
  const ctx = new Recorder({ width, height });
  const scene = sceneOf({ ctx, ratio: 1, layout, viewport, palette, font }, state, tracks, {
    strings: timelineStrings[state.language],
    matches: matchesOf(
      filter.query,
      tracks.lanes.map(({ id }) => id),
    ),
    hideHeartbeats: filter.hideHeartbeats,
    order: filter.order,
    markers: [],
  });
  const taken = Array.from({ length: layout.rows }, (): (readonly [number, number])[] => []);
  const flags = placeFlags(scene, taken);
  paint({ ...scene, omitsMessageNames: true }, taken);
  // On the page, flags and the current-time handle are controls on top of the canvas, so they must be painted here.
  for (const flag of flags) paintFlag(scene, flag);
  paintPresent(scene);
  const svg = ctx.getSvg();
  host.append(svg);
  writeMessageNames(scene, removeCoveredTexts(scene, svg));
  return printable(svg);
}

/** Returns px per virtual millisecond. It leaves room for the label of the last fault or request. */
function chooseScale({ flags }: Tracks, { from, to }: TimeRange, room: number): number {
  const lastFlag = flags.findLast(({ at }) => at <= to)?.at ?? from;
  return Math.min(
    (room - PADDING_PX) / Math.max(1, to - from),
    (room - FLAG_LABEL_PX - 10) / Math.max(1, lastFlag - from),
  );
}

/**
 * Moves fill opacity into gradient stops. In a PDF, a gradient fill loses the shape's opacity but keeps that of its
 * stops.
 */
function printable(svg: SVGSVGElement): SVGElement {
  for (const bar of svg.querySelectorAll('[fill^="url"][fill-opacity]')) {
    const gradient = svg.querySelector(bar.getAttribute('fill')!.slice('url('.length, -1))!;
    const faint = gradient.cloneNode(true) as Element;
    faint.id += '-faint';
    for (const stop of faint.children) stop.setAttribute('stop-opacity', bar.getAttribute('fill-opacity')!);
    gradient.after(faint);
    bar.setAttribute('fill', `url(#${faint.id})`);
    bar.removeAttribute('fill-opacity');
  }
  return svg;
}

function paintFlag(scene: Scene, { flags, along, row }: PlacedFlag): void {
  const { ctx, layout, palette, strings } = scene;
  if (along < layout.start || along > layout.width) return;
  const fill = flags.every(({ harmless }) => harmless) ? 'var(--ink-soft)' : 'var(--warn)';
  const across = layout.foot + ROW * (Math.max(0, row) + 0.5);
  ctx.fillStyle = palette(fill);
  ctx.fillRect(along - 0.5, across - 6, 1, 12);
  ctx.fillRect(along, across - 6, 7, 6);
  if (row < 0) return;
  const size = 11;
  const text = cutToWidth(
    flags.length === 1 ? flags[0].text : strings.faults(flags.length),
    size,
    Math.min(FLAG_LABEL_PX, layout.width - along - 10),
  );
  write(scene, text, along + 10, across, { fill, size });
  if (flags.every(({ refused, error }) => refused !== null || error !== null))
    ctx.fillRect(along + 10, across, ctx.measureText(text).width, 1);
}

function paintPresent(scene: Scene): void {
  const { ctx, layout, palette, state } = scene;
  const along = alongOf(scene, state.time);
  ctx.fillStyle = palette('var(--accent)');
  if (along >= layout.start) ctx.fillRect(along - 1, layout.ruler, 2, layout.foot - layout.ruler);
}

/** Works around svgcanvas applying a fill gradient to shapes that are only stroked, and vice versa. */
class Recorder extends Context {
  override fill(): void {
    this.without('strokeStyle', () => super.fill());
  }
  override fillRect(x: number, y: number, width: number, height: number): void {
    this.without('strokeStyle', () => super.fillRect(x, y, width, height));
  }
  override fillText(text: string, x: number, y: number): void {
    this.without('strokeStyle', () => super.fillText(text, x, y));
  }
  override stroke(): void {
    this.without('fillStyle', () => super.stroke());
  }
  override strokeText(text: string, x: number, y: number): void {
    this.without('fillStyle', () => super.strokeText(text, x, y));
  }

  private without(style: 'fillStyle' | 'strokeStyle', draw: () => void): void {
    const kept = this[style];
    this[style] = 'none';
    draw();
    this[style] = kept;
  }
}
