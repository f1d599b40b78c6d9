/**
 * Paints client operations as bars from call to return, labelled with the command and its result. A pending operation
 * fades out towards the current time. One with an unknown outcome is hatched and fades out after its client gave up.
 */
import type { Branch } from '#app/run/branch.ts';
import { resultStateAt, wrongResultState } from '#app/narration/verdicts/client-result.ts';
import { lostAt } from '#app/narration/verdicts/verdict.ts';
import type { PropertyState } from '#model/property.ts';
import { resultText } from '#model/result.ts';
import { fading, hatch } from '#ui/shared/drawing/strokes.ts';
import type { TimelineStrings } from '#ui/run/timeline/strings/en.ts';
import { laneAt } from '#ui/shared/drawing/layout.ts';
import type { Scene } from './scene.ts';
import type { Bar } from '#app/play/tracks/tracks.ts';
import { alongOf, widthOf, windowOf, write } from '#ui/shared/drawing/sheet.ts';
import { commandLabel } from '#model/strings/en-phrases.ts';

export interface BarBox {
  readonly bar: Bar;
  readonly from: number;
  to: number;
  readonly across: number;
  readonly thickness: number;
}

/** Returns a bar's label, for example 'x = 1 → ok'. */
export function textOf(strings: TimelineStrings, { command: typed, returned }: Bar): string {
  const command = commandLabel(typed);
  if (returned === null) return strings.operation(command, '…');
  const { outcome, result } = returned;
  if (outcome !== 'ok') return strings.operation(command, strings.outcomes[outcome]);
  if (result === null)
    return strings.operation(command, /^get\b/.test(command) ? strings.nothing : strings.outcomes.ok);
  return strings.operation(command, typeof result === 'string' ? result : resultText(result) || strings.outcomes.ok);
}

/** The length over which an open-ended bar fades out, in px. */
const FADE_PX = 44;

export function thicknessOf({ pitch }: Scene['layout']): number {
  return Math.max(5, Math.min(17, pitch * 0.6));
}

/** Returns the bars in the window. When zoomed out, adjacent bars are merged into one box. */
export function barsIn(scene: Scene): readonly BarBox[] {
  const { layout, tracks, head } = scene;
  const boxes: BarBox[] = [];
  const latest: BarBox[] = [];
  const [begin, finish] = windowOf(scene, 4);
  const thickness = thicknessOf(layout);
  tracks.bars.visit(begin, finish, (bar) => {
    const { returned, invoked, lane, level } = bar;
    const from = alongOf(scene, invoked.at);
    const now = alongOf(scene, head);
    const to = Math.max(
      from + 2,
      returned === null
        ? now
        : alongOf(scene, returned.at) +
            (returned.outcome === 'unknown' ? Math.min(FADE_PX, now - alongOf(scene, returned.at)) : 0),
    );
    const before = latest[lane];
    if (
      before !== undefined &&
      to - from < 3 &&
      from - before.to < 1.5 &&
      before.bar.returned?.outcome === returned?.outcome
    ) {
      before.to = Math.max(before.to, to);
      return;
    }
    latest[lane] = { bar, from, to, across: laneAt(layout, lane) + level * 5, thickness };
    boxes.push(latest[lane]);
  });
  return boxes;
}

/** With more bars than this, they are drawn without outlines. */
const CROWD = 120;

const COLOURS = {
  ok: 'var(--ink-soft)',
  fail: 'var(--warn)',
  unknown: 'var(--warn)',
  waiting: 'var(--ink-faint)',
} as const;

export function paintBars(scene: Scene): void {
  const boxes = barsIn(scene);
  if (boxes.length > CROWD) for (const box of boxes) paintSolid(scene, box);
  else for (const box of boxes) paintBar(scene, box);
}

/** Paints a bar without an outline, for when there are too many bars. */
function paintSolid(scene: Scene, { bar, from, to, across, thickness }: BarBox): void {
  const { ctx, palette } = scene;
  ctx.fillStyle = palette(colourOf(scene, bar));
  ctx.globalAlpha = 0.6;
  ctx.fillRect(
    Math.round(from),
    Math.round(across - thickness / 2),
    Math.max(1, Math.round(to - from) - 1),
    Math.round(thickness),
  );
  ctx.globalAlpha = 1;
}

/** Writes the bars' labels on top of the messages that cross the client's lane. */
export function writeBars(scene: Scene): void {
  const boxes = barsIn(scene);
  const following = new Map<BarBox, BarBox>();
  const latest: (BarBox | undefined)[] = [];
  for (const box of boxes) {
    const before = latest[box.bar.lane];
    if (before !== undefined) following.set(before, box);
    latest[box.bar.lane] = box;
  }
  for (const box of boxes) writeBar(scene, box, following.get(box));
}

/** The colour of the first operation that is not linearizable: red only if that violates a guarantee. */
export function wrongColour(branch: Branch): string {
  return wrongResultState(branch, branch.moments.length - 1) === 'violated' ? 'var(--bad)' : 'var(--warn)';
}

function stateOf({ state: { branch } }: Scene, { op, returned }: Bar): PropertyState {
  return returned === null ? 'holds' : resultStateAt(branch, branch.moments.length - 1, op, returned.seq);
}

/** Returns the colour for a lost write or the first wrong operation, and null for any other operation. */
function alarmOf(scene: Scene, bar: Bar): string | null {
  const state = stateOf(scene, bar);
  return state === 'violated' ? 'var(--bad)' : state === 'failed-not-guaranteed' ? 'var(--warn)' : null;
}

/** A successful operation is green only if its result was checked. */
function colourOf(scene: Scene, bar: Bar): string {
  const outcome = bar.returned?.outcome ?? 'waiting';
  const isUnchecked = outcome === 'ok' && stateOf(scene, bar) === 'not-checked';
  return alarmOf(scene, bar) ?? (isUnchecked ? 'var(--ink-faint)' : COLOURS[outcome]);
}

function paintBar(scene: Scene, { bar, from, to, across, thickness }: BarBox): void {
  const { ctx, palette, layout, state } = scene;
  const wrong = alarmOf(scene, bar);
  const colour = palette(colourOf(scene, bar));
  const begin = Math.max(from, layout.start - 8);
  const finish = Math.min(to, layout.start + layout.extent + 8);
  const top = across - thickness / 2;
  ctx.fillStyle = palette('var(--surface)');
  ctx.fillRect(begin, top, finish - begin, thickness);
  const open = bar.returned === null || bar.returned.outcome === 'unknown';
  const ink = open ? fading(ctx, begin, finish, colour, FADE_PX) : colour;
  ctx.fillStyle = ink;
  ctx.globalAlpha = wrong === null ? 0.16 : 0.4;
  ctx.fillRect(begin, top, finish - begin, thickness);
  ctx.globalAlpha = 1;
  if (bar.returned?.outcome === 'unknown') hatch(ctx, begin, finish, top, thickness, ink);
  const chosen = state.selection?.type === 'operation' && state.selection.op === bar.op;
  ctx.strokeStyle = chosen ? palette('var(--accent)') : ink;
  ctx.lineWidth = chosen || wrong !== null ? 2.5 : 1.25;
  ctx.setLineDash(open ? [4, 3] : []);
  ctx.beginPath();
  ctx.moveTo(finish, top);
  ctx.lineTo(begin, top);
  ctx.lineTo(begin, top + thickness);
  ctx.lineTo(finish, top + thickness);
  if (!open) ctx.closePath();
  ctx.stroke();
  ctx.setLineDash([]);
}

/** Every label is wider than this, because it has a command, an arrow and an outcome. */
const SHORTEST_LABEL_PX = 24;

function writeBar(scene: Scene, box: BarBox, next: BarBox | undefined): void {
  const { layout, strings } = scene;
  if (layout.pitch < 15) return;
  const begin = Math.max(box.from, layout.start) + 5;
  const beside = box.to + 5;
  const room = (next?.from ?? layout.start + layout.extent) - 4;
  const space = Math.max(box.to - 4 - begin, room - beside);
  // Most bars of a busy run have no room for a label, and formatting and measuring a long result is expensive.
  if (!layout.vertical && space < SHORTEST_LABEL_PX) return;
  const isLost = lostAt(scene.state.branch, scene.state.branch.moments.length - 1).includes(box.bar.op);
  const text = isLost ? strings.lostWrite(textOf(strings, box.bar)) : textOf(strings, box.bar);
  if (layout.vertical) return writeBeside(scene, box, text, next);
  if (text.length > space) return; // It would not fit even at one pixel per character.
  const length = widthOf(scene, text);
  const fill = alarmOf(scene, box.bar) ?? (box.bar.returned === null ? 'var(--ink-soft)' : 'var(--ink)');
  if (begin + length + 4 <= box.to) return write(scene, text, begin, box.across + 0.5, { fill, halo: true });
  if (box.to > layout.start && beside + length <= room)
    write(scene, text, beside, box.across + 0.5, { fill: 'var(--ink-soft)', halo: true });
}

/** On a phone, the label goes to the left of the bar, at its start. */
function writeBeside(scene: Scene, box: BarBox, text: string, next: BarBox | undefined): void {
  const along = Math.max(box.from + 22, scene.layout.start + 8);
  if ((next?.from ?? Infinity) - along < 8 || along > box.to + 12) return;
  write(scene, text, along, box.across - box.thickness / 2 - 4, {
    fill: 'var(--ink)',
    size: 10,
    align: 'right',
    halo: true,
  });
}
