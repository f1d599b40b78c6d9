/** Paints the ruler, bands, event lines and the overlay that dims the future. */
import { laneAt, rowsFor, ROW, type RowRequest } from '#ui/shared/drawing/layout.ts';
import type { Scene } from './scene.ts';
import { lastAt } from '#app/play/tracks/spans.ts';
import type { LabelledPoint } from '#app/play/tracks/tracks.ts';
import { alongOf, widthOf, windowOf, write } from '#ui/shared/drawing/sheet.ts';
import { paintTicks } from '#ui/shared/drawing/ticks.ts';
import { tornLanes } from '#ui/run/timeline/tracks/tears.ts';

/** Returns the items of a time-ordered list that are inside the window. */
export function inWindow<T extends { readonly at: number }>(
  scene: Scene,
  things: readonly T[],
  margin = 0,
): readonly T[] {
  const [from, to] = windowOf(scene, margin);
  return things.slice(lastAt(things, from - 0.001) + 1, lastAt(things, to) + 1);
}

export function paintBands(scene: Scene): void {
  const { ctx, layout, palette, tracks, head } = scene;
  const [from, to] = windowOf(scene, 4);
  tracks.bands.visit(from, to, ({ at, end, cut, links }) => {
    const begin = Math.max(alongOf(scene, at), layout.start);
    const finish = Math.min(alongOf(scene, end ?? head), layout.start + layout.extent + 4);
    const length = Math.max(1.5, finish - begin);
    ctx.fillStyle = palette('var(--warn-soft)');
    ctx.globalAlpha = 0.4;
    ctx.fillRect(begin, layout.ruler, length, layout.foot - layout.ruler);
    ctx.globalAlpha = 1;
    ctx.fillStyle = palette('var(--warn)');
    ctx.fillRect(begin, layout.ruler + 1, length, cut ? 4 : 2);
    for (const lane of tornLanes(tracks.lanes, links))
      paintTear(scene, begin, finish, laneAt(layout, lane) - layout.pitch / 2);
  });
}

/** The length of one tooth of a tear, in px. */
const TOOTH_PX = 8;

function paintTear({ ctx, palette, layout }: Scene, from: number, to: number, across: number): void {
  const depth = Math.min(2.5, layout.pitch / 8);
  ctx.strokeStyle = palette('var(--warn)');
  ctx.lineWidth = 1.5;
  ctx.setLineDash([]);
  ctx.beginPath();
  for (let tooth = 0; from + (tooth - 1) * TOOTH_PX < to; tooth++)
    ctx.lineTo(Math.min(to, from + tooth * TOOTH_PX), across + (tooth % 2 === 0 ? depth : -depth));
  ctx.stroke();
}

export function paintRuler(scene: Scene): void {
  paintTicks(
    scene,
    (time) => time >= 0,
    (time, step) => (isUnderHandle(scene, time) ? '' : scene.strings.tick(time, step)),
  );
}

/** The handle's knob would cover part of a label that is this close to it, in px. */
const HANDLE_CLEARANCE_PX = 28;

function isUnderHandle({ layout, viewport, state }: Scene, time: number): boolean {
  return !layout.vertical && Math.abs(time - state.time) * viewport.scale < HANDLE_CLEARANCE_PX;
}

/** Paints thin lines across all lanes for actions (dotted) and markers. */
export function paintEventLines(scene: Scene): void {
  const { tracks } = scene;
  for (const { at, harmless } of inWindow(scene, tracks.flags).slice(0, 200)) {
    upright(scene, at, harmless ? 'var(--line-strong)' : 'var(--warn)', 1, [1, 3]);
  }
  for (const at of scene.markers) {
    upright(scene, at, 'var(--accent)', 1, [5, 4]);
    pennant(scene, alongOf(scene, at));
  }
}

/** Paints a red line and the property's name at each violation. The names of nearby violations are stacked. */
export function paintViolations(scene: Scene): void {
  const { layout, tracks } = scene;
  const violations = inWindow(scene, tracks.violations, 200);
  const texts = violations.map(({ property }) => scene.strings.broken(scene.propertyTitle(property)));
  const wanted = violations.map(({ at }, index): RowRequest =>
    layout.vertical
      ? { along: alongOf(scene, at) - 8, length: 15 }
      : labelAt(scene, alongOf(scene, at) + 5, widthOf(scene, texts[index]!, 11, true) + 8),
  );
  for (const { at } of violations) upright(scene, at, 'var(--bad)', 2, []);
  rowsFor(wanted, layout.vertical ? [[]] : [[], [], [], [], []]).forEach((row, index) => {
    const { along } = wanted[index]!;
    if (row < 0) return;
    if (layout.vertical)
      write(scene, texts[index]!, along, layout.width - 8, {
        fill: 'var(--bad)',
        bold: true,
        align: 'right',
        halo: true,
      });
    else
      write(scene, texts[index]!, along, layout.lanes + 3 + 14 * row, { fill: 'var(--bad)', bold: true, covers: true });
  });
}

/** A label that would be clipped by the edge ends at its position instead of starting there. */
function labelAt({ layout: { width } }: Scene, along: number, length: number): RowRequest {
  return { along: along < width && along + length > width ? along - length - 3 : along, length };
}

function upright(
  { ctx, layout, palette, viewport }: Scene,
  time: number,
  colour: string,
  width: number,
  dash: number[],
): void {
  const along = layout.start + (time - viewport.start) * viewport.scale;
  if (along < layout.start || along > layout.start + layout.extent) return;
  ctx.strokeStyle = palette(colour);
  ctx.lineWidth = width;
  ctx.setLineDash(dash);
  ctx.beginPath();
  ctx.moveTo(along, layout.ruler);
  ctx.lineTo(along, layout.vertical ? layout.width : layout.foot);
  ctx.stroke();
  ctx.setLineDash([]);
}

function pennant({ ctx, layout, palette }: Scene, along: number): void {
  ctx.fillStyle = palette('var(--accent)');
  ctx.beginPath();
  ctx.moveTo(along, layout.ruler);
  ctx.lineTo(along + 8, layout.ruler - 5);
  ctx.lineTo(along, layout.ruler - 10);
  ctx.fill();
}

/** A diamond where a slot was first decided, with its number when there is room. */
export function paintDecisions(scene: Scene): void {
  const { ctx, layout, palette, tracks } = scene;
  const decisions = inWindow(scene, tracks.decisions);
  if (decisions.length > 400) return;
  let room = -Infinity;
  for (const { at, lane, number } of decisions) {
    const [along, across] = [alongOf(scene, at), laneAt(layout, lane)];
    ctx.fillStyle = palette('var(--surface)');
    ctx.strokeStyle = palette('var(--ink)');
    ctx.lineWidth = 1.25;
    ctx.beginPath();
    for (const [x, y] of [
      [-4.5, 0],
      [0, -4.5],
      [4.5, 0],
      [0, 4.5],
    ] as const)
      ctx.lineTo(along + x, across + y);
    ctx.closePath();
    ctx.fill();
    ctx.stroke();
    const length = widthOf(scene, scene.slotText(number), 9.5, true);
    if (along < room || layout.pitch < 24 || layout.vertical) continue;
    write(scene, scene.slotText(number), along, across - 11, {
      fill: 'var(--ink)',
      size: 9.5,
      bold: true,
      align: 'center',
      halo: true,
    });
    room = along + length + 6;
  }
}

/** Writes labels such as 'n3 elected' below the lanes, where the flags leave room. */
export function paintLeaderNames(scene: Scene, taken: (readonly [number, number])[][]): void {
  const { layout, tracks, strings } = scene;
  if (layout.rows === 0) return;
  const leads = inWindow(scene, tracks.leads, 120);
  if (leads.length > 60) return;
  const text = (lead: LabelledPoint): string => (scene.leaderLabel ?? strings.elected)(tracks.lanes[lead.lane]!.id);
  const wanted = leads.map((lead) => labelAt(scene, alongOf(scene, lead.at), widthOf(scene, text(lead)) + 10));
  rowsFor(wanted, taken).forEach((row, index) => {
    const lead = leads[index]!;
    if (row >= 0)
      write(scene, text(lead), wanted[index]!.along, layout.foot + ROW * (row + 0.5), {
        fill: scene.epochColour(lead.epoch),
        halo: true,
      });
  });
}

/** Dims everything after the current time, which has been computed but has not happened yet. */
export function paintFuture(scene: Scene): void {
  const { ctx, layout, palette, state, head } = scene;
  if (state.time >= head) return;
  const from = Math.max(layout.start, alongOf(scene, state.time));
  const to = layout.start + layout.extent + 6;
  if (from >= to) return;
  ctx.fillStyle = palette('var(--surface)');
  ctx.globalAlpha = 0.5;
  ctx.fillRect(from, layout.ruler, to - from, layout.foot - layout.ruler);
  ctx.globalAlpha = 1;
}
