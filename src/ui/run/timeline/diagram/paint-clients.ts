/**
 * Paints two overlays on the clients' lanes: the operations involved in a wrong result, and a line that orders the
 * operations.
 */
import { involvedIn, orderAt } from '#app/narration/verdicts/verdict-details.ts';
import type { OpId } from '#model/protocol.ts';
import { strokeOrder } from '#ui/shared/drawing/strokes.ts';
import { pointsOf } from '#ui/shared/drawing/order-line.ts';
import { laneAt } from '#ui/shared/drawing/layout.ts';
import { barsIn, thicknessOf, wrongColour } from './paint-bars.ts';
import type { Scene } from './scene.ts';
import { lastAt } from '#app/play/tracks/spans.ts';
import type { Bar } from '#app/play/tracks/tracks.ts';
import { alongOf, windowOf, write } from '#ui/shared/drawing/sheet.ts';

/** Shades the operations that are involved in the first wrong result. */
export function paintInvolved(scene: Scene): void {
  const { ctx, layout, palette, state } = scene;
  const involved = involvedIn(state.branch);
  if (involved.length === 0) return;
  ctx.fillStyle = palette(wrongColour(state.branch));
  ctx.globalAlpha = 0.16;
  const [start, end] = [layout.start, layout.start + layout.extent];
  for (const { bar, from, to } of barsIn(scene)) {
    if (!involved.includes(bar.op)) continue;
    const [begin, finish] = [Math.max(start, from - MARGIN_PX), Math.min(end, to + MARGIN_PX)];
    ctx.fillRect(begin, laneAt(layout, bar.lane) - layout.pitch / 2, Math.max(0, finish - begin), layout.pitch);
  }
  ctx.globalAlpha = 1;
}

/** The margin of the shading around a bar, in px. */
const MARGIN_PX = 4;

interface Stop {
  readonly at: number;
  readonly bar: Bar;
}

const known = new WeakMap<object, readonly Stop[]>();

/** Returns the points at which the operations take effect, in order. The result is cached per verdict. */
function stopsOf({ state: { branch, cursor }, tracks }: Scene): readonly Stop[] {
  const monitor = branch.monitors[cursor];
  if (monitor === null || monitor === undefined) return [];
  const found = known.get(monitor);
  if (found !== undefined) return found;
  const bars = new Map<OpId, Bar>(tracks.bars.items.map((bar) => [bar.op, bar]));
  const order = orderAt(branch, cursor).flatMap((op) => bars.get(op) ?? []);
  const points = pointsOf(
    order.map(({ invoked, returned }) => ({
      from: invoked.at,
      to: returned === null || returned.outcome !== 'ok' ? null : returned.at,
    })),
  );
  const stops = order.map((bar, index): Stop => ({ at: points[index]!, bar }));
  if (tracks.length > cursor) known.set(monitor, stops);
  return stops;
}

/** The offset from a bar's edge in px, so that the numbers do not cover its label. */
const BELOW_PX = 6;
/** Lanes narrower than this many px have no room for the numbers. */
const NUMBERED_PX = 26;

export function paintOrder(scene: Scene): void {
  const stops = stopsOf(scene);
  const [from, to] = windowOf(scene, 40);
  const begin = Math.max(0, lastAt(stops, from - 0.001));
  const inside = stops.slice(begin, lastAt(stops, to) + 2);
  if (inside.length === 0) return;
  const { ctx, palette, layout } = scene;
  // On a phone, the labels are beside the bars.
  const below = layout.vertical ? 0 : Math.min(thicknessOf(layout) / 2 + BELOW_PX, layout.pitch / 2);
  const places = inside.map(({ at, bar }): readonly [number, number] => [
    alongOf(scene, at),
    laneAt(layout, bar.lane) + bar.level * 5 + below,
  ]);
  const number = (index: number, along: number, across: number): void => {
    write(scene, String(begin + index + 1), along, across + 0.5, {
      fill: 'var(--accent-ink)',
      size: begin + index >= 99 ? 7 : 9,
      bold: true,
      align: 'center',
    });
  };
  strokeOrder(ctx, palette, places, layout.pitch < NUMBERED_PX ? null : number);
}
