/** Finds room for the messages' labels: a client's at its lane, and the others in free space beside their arrows. */
import type { Label } from '#app/play/diagram/layout/labels.ts';
import { isBar } from '#app/play/diagram/layout/lanes.ts';
import { isLost } from '#app/play/diagram/layout/messages.ts';
import { grow, lengthInside, series, squareAt, type CentredBox, type Line, type Size } from '#base/geometry.ts';
import type { FreeSpace } from './free-space.ts';
import type { Grid, PlacedColumn } from './grid.ts';
import type { PlacedLane } from './place-lanes.ts';
import type { Route } from './routes.ts';
import { barOf } from './style.ts';
import { stackedSize, withoutTitle, wordsOf, type Words } from './text.ts';

interface Candidate extends CentredBox {
  readonly words: Words;
}

export interface PlacedLabel extends Candidate {
  readonly label: Label;
  /** It lies on a line, so it needs a background. */
  readonly isFramed: boolean;
}

/** The lines around a label. */
interface Surroundings {
  readonly own: readonly Line[];
  /** Those of its own that it should be close to. A lost or pale message is a poor example of its broadcast. */
  readonly anchors: readonly Line[];
  readonly others: readonly Line[];
  readonly pale: readonly Line[];
  readonly tears: readonly Line[];
}

/** A label is beside an arrow within the first distance, and can still be matched to it within the second. */
const BESIDE_PX = 7;
const NEAR_PX = 22;

/** What makes a position worse. A label goes into its column's head if every position costs `limit` or more. */
const COST = {
  beyondItsArrows: 22,
  notBesideItsArrow: 20,
  nearerToOthers: 60,
  besideOthers: 22,
  touchesItsArrow: 3,
  centredOnItsArrow: 24,
  grazesItsArrow: 46,
  hidesPaleArrow: 36,
  withoutName: 18,
  perPxOfItsArrows: 0.35,
  perPxOfOtherArrows: 3,
  perPxOfTear: 0.4,
  perPxOutsideColumn: 0.55,
  perPxOffCentre: 0.05,
  limit: 130,
} as const;

export function placeLabel(
  grid: Grid,
  column: PlacedColumn,
  label: Label,
  routes: readonly Route[],
  space: FreeSpace,
): PlacedLabel | null {
  const { form, hasInlineLabels } = grid.style;
  if (form === 'vertical' || (!hasInlineLabels && label === column.labels[0])) return null;
  const around = surroundingsOf(grid, column, label, routes);
  const lines = [...around.own, ...around.others, ...around.pale, ...around.tears];
  const atClient = space.take(candidatesAtClient(grid, column, label, routes), (box) => lengthInside(lines, box), 20);
  const box = atClient ?? (hasInlineLabels ? placeBesideArrows(grid, column, label, around, space) : null);
  if (box === null) return null;
  return { ...box, label, isFramed: lengthInside(lines, box) > 0 || grid.lanes.some(({ y }) => y === box.y) };
}

function surroundingsOf(grid: Grid, column: PlacedColumn, label: Label, routes: readonly Route[]): Surroundings {
  const reach = stackedSize(wordsOf(label)).width + NEAR_PX;
  const isClose = ([from, to]: Line): boolean => to.x > column.x - reach && from.x < column.x + column.length + reach;
  const linesOf = (some: readonly Route[]): readonly Line[] => some.flatMap(wholeLines).filter(isClose);
  const own = routes.filter(({ message }) => label.arrows.includes(message));
  const others = routes.filter((route) => !own.includes(route));
  const intact = own.filter(({ message }) => !isLost(message) && !grid.layout.pale.has(message));
  return {
    own: linesOf(own),
    anchors: linesOf(intact.length > 0 ? intact : own),
    others: linesOf(others.filter(({ message }) => !grid.layout.pale.has(message))),
    pale: linesOf(others.filter(({ message }) => grid.layout.pale.has(message))),
    tears: grid.tears.filter(isClose),
  };
}

/** A message in flight counts with its whole way, so that its label need not move when it arrives. */
export function wholeLines({ lines, target }: Route): readonly Line[] {
  return target === null ? lines : [[lines[0]![0], target]];
}

/** Beside the client's end of the arrow: on the far side of its lane, or else on the lane. */
function candidatesAtClient(grid: Grid, column: PlacedColumn, label: Label, routes: readonly Route[]): Candidate[] {
  const route = routes.find(({ message }) => message === label.arrows[0]);
  if (label.client === null || route === undefined) return [];
  const { from, to, fate } = route.message;
  const isSender = from === label.client;
  if (!isSender && route.target === null && (fate !== 'received' || !route.hasTip)) return [];
  const { x } = isSender ? route.lines[0]![0] : wholeLines(route).at(-1)![1];
  const { y } = grid.laneOf(label.client);
  const words = withoutTitle(label, column);
  const { width, height } = stackedSize(words);
  const outside = y + Math.sign(y - grid.laneOf(isSender ? to : from).y) * (height / 2 + 5);
  const sides = isSender ? [1, -1] : [-1, 1];
  // The larger distance leaves room for a clock.
  const beside = sides.flatMap((side) =>
    [2, 10].map((gap) => ({ x: x + side * (width / 2 + gap), y: outside, width, height, words })),
  );
  const onLane = sides.map((side) => ({ x: x - side * (width / 2 + 10), y, width, height, words }));
  return grid.style.hasInlineLabels ? [...beside, ...onLane] : onLane;
}

function placeBesideArrows(
  grid: Grid,
  column: PlacedColumn,
  label: Label,
  around: Surroundings,
  space: FreeSpace,
): Candidate | null {
  const named = label.client === null ? label : { name: label.name, text: label.distantText };
  const [whole, short] = [wordsOf(named), withoutTitle(named, column)];
  const ends = around.anchors.flat().map(({ y }) => y);
  const [top, bottom] = [Math.min(...ends), Math.max(...ends)];
  const xs = series(column.x + 6, column.x + column.length + 20, 6);
  const candidates = (short.name === whole.name ? [whole] : [whole, short]).flatMap((words) => {
    const { width, height } = stackedSize(words);
    return levelsBetweenLanes(grid, column, { width, height })
      .filter((y) => y > top - height - NEAR_PX && y < bottom + height + NEAR_PX)
      .flatMap((y) => xs.map((x) => ({ x, y, width, height, words })));
  });
  const costOf = (box: Candidate): number => {
    const offCentre = Math.abs(box.x - column.x - column.length / 2);
    return (
      costAmongLines(box, around) +
      (box.y < top || box.y > bottom ? COST.beyondItsArrows : 0) +
      (box.words === whole ? 0 : COST.withoutName) +
      COST.perPxOutsideColumn * Math.max(0, offCentre + (box.width - column.length) / 2 + 2) +
      COST.perPxOffCentre * offCentre
    );
  };
  return space.take(candidates, costOf, COST.limit);
}

/** The positions across the lanes at which a box of this size covers none of them. */
function levelsBetweenLanes(grid: Grid, { x, length }: PlacedColumn, { width, height }: Size): readonly number[] {
  const clearanceOf = (lane: PlacedLane): number =>
    grid.spansOf(lane, x - width / 2, x + length + width / 2).some(isBar) ? barOf(grid.style) / 2 + 1 : 3;
  const tops = [0, ...grid.lanes.map((lane) => lane.y + clearanceOf(lane))];
  const bottoms = [...grid.lanes.map((lane) => lane.y - clearanceOf(lane)), grid.breadth];
  return tops.flatMap((top, index) => {
    const play = bottoms[index]! - top - height;
    const count = Math.max(1, Math.ceil(play / 5));
    return play < 0 ? [] : series(0, count, 1).map((step) => top + height / 2 + (step * play) / count);
  });
}

function costAmongLines(box: CentredBox, { own, anchors, others, pale, tears }: Surroundings): number {
  const [beside, near] = [grow(box, BESIDE_PX), grow(box, NEAR_PX)];
  const nearby = lengthInside(anchors, near);
  if (nearby === 0) return Infinity;
  let cost = COST.perPxOfOtherArrows * lengthInside(others, box) + COST.perPxOfTear * lengthInside(tears, grow(box, 2));
  if (lengthInside(anchors, beside) === 0)
    cost += COST.notBesideItsArrow + (lengthInside(others, near) > nearby ? COST.nearerToOthers : 0);
  if (lengthInside(others, beside) > 0) cost += COST.besideOthers;
  if (lengthInside(pale, box) > 0) cost += COST.hidesPaleArrow;
  if (lengthInside(own, grow(box, 2)) > 0) cost += COST.touchesItsArrow;
  const hidden = lengthInside(own, box);
  if (hidden === 0) return cost;
  const isCentred = lengthInside(own, squareAt(box, 9)) > 0;
  return cost + COST.perPxOfItsArrows * hidden + (isCentred ? COST.centredOnItsArrow : COST.grazesItsArrow);
}
