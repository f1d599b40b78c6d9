/** Draws the lanes: filled for a leader, outlined for a candidate, tinted when blocked and dotted when down. */
import type { Span } from '#app/play/diagram/geometry/grid.ts';
import type { PlacedLane } from '#app/play/diagram/geometry/place-lanes.ts';
import type { Icon, LaneText, PlacedDecision } from '#app/play/diagram/geometry/place-marks.ts';
import type { PlacedRow } from '#app/play/diagram/geometry/place-row.ts';
import { boxBetween, collide, squareAt, type CentredBox, type Point } from '#base/geometry.ts';
import { barOf, LEAD_PX } from '#app/play/diagram/geometry/style.ts';
import { FONT_PX } from '#app/play/diagram/geometry/text.ts';
import { isBar } from '#app/play/diagram/layout/lanes.ts';
import { GREY, INK, PAPER, WARN } from './colours.ts';
import { stroke, write, type Pen } from './pen.ts';
import { svgNode, type SvgNode } from './svg.ts';

const DIAMOND = 'M-7.5 0 0-7.5 7.5 0 0 7.5z';
const SYMBOLS: Readonly<Record<Icon['kind'], readonly SvgNode[]>> = {
  crash: [
    svgNode('circle', { r: 9.5, ...stroke(PAPER, 1.5), fill: WARN }),
    svgNode('path', { d: 'M1.5-6-4 1h3.5l-1 5L4-1H.5z', fill: PAPER }),
  ],
  timer: [
    svgNode('circle', { r: 6.5, ...stroke(INK, 1.2), fill: PAPER }),
    svgNode('path', { d: 'M0-4V0l3 1.5', ...stroke(INK, 1.2) }),
  ],
  decided: [svgNode('path', { d: DIAMOND, ...stroke(PAPER, 1.5), fill: INK })],
  learned: [svgNode('path', { d: DIAMOND, ...stroke(INK, 1.3), fill: PAPER })],
};

export function drawLane(pen: Pen, row: PlacedRow, lane: PlacedLane): SvgNode[] {
  const { y } = lane;
  const half = barOf(row.grid.style) / 2;
  const breaks = row.columns
    .filter(({ gap }) => gap > 0)
    .map(({ x, length, gap }) => ({ x: x + length + gap / 2, y }))
    .filter((point) => ![...row.laneTexts, ...row.decisions].some(({ box }) => collide(box, squareAt(point, 6))));
  return row.grid
    .spansOf(lane, row.left - LEAD_PX, row.right)
    .flatMap((span) => [
      ...drawSpan(pen, lane, span, half),
      ...breaks
        .filter(({ x }) => x > span.left && x <= span.right)
        .flatMap((point) => drawBreak(pen, point, isBar(span) ? half + 1.5 : 4.5)),
    ]);
}

function drawSpan(pen: Pen, { y, isClient }: PlacedLane, span: Span, half: number): SvgNode[] {
  const { shape, colour, left, right } = span;
  if (shape === 'down') return [pen.along(left, right, y, stroke(GREY, 1.2, '1.5 4'))];
  if (shape === 'line') return [pen.along(left, right, y, { ...stroke(colour, isClient ? 1 : 2), opacity: 0.5 })];
  const box = boxBetween(left, right, y - half, y + half);
  return [
    ...drawGround(pen, span, box),
    ...(shape === 'blocked' ? [] : [pen.rect(box, { ...stroke(colour, 1), rx: 3 })]),
  ];
}

/** A tint is two layers, because not every viewer can mix colours. */
function drawGround(pen: Pen, { shape, colour }: Span, box: CentredBox): SvgNode[] {
  const ground = pen.rect(box, { rx: 3, fill: shape === 'leading' ? colour : PAPER });
  return shape === 'blocked' ? [ground, pen.rect(box, { rx: 3, fill: colour, opacity: '0.16' })] : [ground];
}

/** Two slashes show that time passes. */
function drawBreak(pen: Pen, { x, y }: Point, reach: number): SvgNode[] {
  const slash = (offset: number): Point[] =>
    [-1, 1].map((end) => ({ x: x + offset + (end * reach) / 3, y: y - end * reach }));
  return [pen.path(slash(0), stroke(PAPER, 4)), ...[-2, 2].map((offset) => pen.path(slash(offset), stroke(GREY, 0.9)))];
}

export function drawLaneText(pen: Pen, { text, span, box }: LaneText): SvgNode[] {
  const fill = span.shape === 'leading' ? 'var(--epoch-ink)' : span.colour;
  const font = { size: FONT_PX.small, fill, weight: isBar(span) ? 600 : 500 };
  return [...drawGround(pen, span, box), ...pen.writeAlong(text, box, font)];
}

export function drawIcon(pen: Pen, icon: Icon): SvgNode {
  return pen.stamp(icon, SYMBOLS[icon.kind]);
}

export function drawDecision(pen: Pen, { text, box, isLearned }: PlacedDecision): SvgNode[] {
  const [ground, ink] = isLearned ? [PAPER, INK] : [INK, PAPER];
  return [
    pen.rect(box, { rx: 4, fill: ground, stroke: ink }),
    ...write(text, pen.onScreen(box), { size: FONT_PX.decision, fill: ink, weight: 600, anchor: 'middle' }),
  ];
}
