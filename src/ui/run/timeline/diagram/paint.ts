/** Paints one frame, from the bottom layer to the top. */
import { laneAt } from '#ui/shared/drawing/layout.ts';
import { alongOf, paintBackground, rotateCanvas, widthOf, windowOf, write } from '#ui/shared/drawing/sheet.ts';
import { paintArrows } from './paint-arrows.ts';
import { paintBars, writeBars } from './paint-bars.ts';
import { paintInvolved, paintOrder } from './paint-clients.ts';
import { paintDensity, paintLanes, writeLeaders } from './paint-lanes.ts';
import {
  paintBands,
  paintDecisions,
  paintLeaderNames,
  paintRuler,
  paintEventLines,
  paintFuture,
  paintViolations,
} from './paint-marks.ts';
import { paintNames } from './paint-names.ts';
import type { Scene } from './scene.ts';

/** Lanes that are closer than this have no room for a label above them. */
const LABELLED_PITCH_PX = 26;
const LABEL_SIZE_PX = 9.5;

/** Shades a server's lane while it is down or paused, or while its disk or its clock has a fault. */
function paintServerFaults(scene: Scene): void {
  const { ctx, layout, palette, tracks, head, strings } = scene;
  tracks.troubles.visit(...windowOf(scene, 4), ({ node, kind, at, end }) => {
    const from = Math.max(alongOf(scene, at), layout.start);
    const to = Math.min(alongOf(scene, end ?? head), layout.start + layout.extent + 4);
    const top = laneAt(layout, tracks.laneOf.get(node)!) - layout.pitch / 2;
    ctx.fillStyle = palette(kind === 'paused' ? 'var(--ink-faint)' : 'var(--warn)');
    ctx.globalAlpha = 0.12;
    ctx.fillRect(from, top, Math.max(1.5, to - from), layout.pitch);
    ctx.globalAlpha = 1;
    if (layout.vertical || layout.pitch < LABELLED_PITCH_PX) return;
    const text = strings.troubles[kind](node);
    if (widthOf(scene, text, LABEL_SIZE_PX) + 12 < to - from)
      write(scene, text, from + 8, top + 6, { fill: 'var(--ink-soft)', size: LABEL_SIZE_PX });
  });
}

/** `taken` holds the ranges that the flags occupy in the rows below the lanes. */
export function paint(scene: Scene, taken: (readonly [number, number])[][]): void {
  paintBackground(scene);
  rotateCanvas(scene);
  paintBands(scene);
  paintServerFaults(scene);
  if (!scene.dense) paintInvolved(scene);
  paintRuler(scene);
  if (scene.dense) paintDensity(scene);
  paintLanes(scene);
  paintBars(scene);
  if (!scene.dense) {
    paintArrows(scene);
    paintDecisions(scene);
  }
  if (scene.order) paintOrder(scene);
  if (!scene.dense) writeBars(scene);
  writeLeaders(scene);
  paintFuture(scene);
  paintEventLines(scene);
  paintViolations(scene);
  paintLeaderNames(scene, taken);
  paintNames(scene);
}
