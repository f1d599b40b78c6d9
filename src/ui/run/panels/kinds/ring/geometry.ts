/** Pure functions that compute the positions, in px, of a ring's arcs, a line's boxes, and their labels and keys. */
import { arc as sector } from 'd3';
import type { CentredBox, Point } from '#base/geometry.ts';
import { cutToColumns, displayWidth } from '#base/display-width.ts';
import type { RingArc, RingKey, RingPanel } from '#model/panels/panels.ts';
import { lengthOf } from '#ui/run/panels/kinds/lanes/layout.ts';

/** A ring centred on the origin. The keys are inside its arcs. */
export interface Circle {
  /** The distances from the origin to the edges of the drawing. */
  readonly across: number;
  readonly down: number;
  readonly radius: number;
  /** The radius that remains for the keys. */
  readonly inner: number;
}

export const ARC_WIDTH = 18;
const RADIUS = { least: 70, most: 134 } as const;
const LINE = 13;
const GAP = 6;
/** The maximum length of a name beside the ring. */
const MOST_LETTERS = 8;
/** The minimum distance between the centres of two keys. */
export const MIN_DISTANCE = 13;
const ROWS = 4;

/** The panel width at which the owners fit beside a ring, and the largest width that a ring needs. */
const BESIDE = 420;
const MOST = 2 * (RADIUS.most + 24);
/** The further width that the owners need for their load. */
const LOAD = 220;

/** Returns the width of the figure (0 until the panel is measured), and whether the owners are listed beside it. */
export function roomOf(
  form: RingPanel['form'],
  width: number,
  hasLoad = false,
): { readonly width: number; readonly beside: boolean } {
  const beside = form === 'ring' && width >= BESIDE + (hasLoad ? LOAD : 0);
  return { width: beside ? Math.min(MOST, Math.floor(width * 0.54)) : width, beside };
}

/** Sizes a ring, leaving room for names outside it. */
export function circleOf(width: number, arcs: readonly RingArc[]): Circle {
  const side = GAP + 3 + lengthOf('n'.repeat(Math.max(2, ...arcs.map(({ owner }) => shortName(owner).length))));
  const radius = Math.max(RADIUS.least, Math.min(RADIUS.most, width / 2 - side));
  return {
    across: width / 2,
    down: radius + GAP + LINE + 2,
    radius,
    inner: radius - ARC_WIDTH - 1,
  };
}

export function shortName(name: string): string {
  return name.length <= MOST_LETTERS ? name : `…${name.slice(1 - MOST_LETTERS)}`;
}

/** Returns an arc's share of the ring, which is always above 0. An arc that ends where it begins is the whole ring. */
export function spanOf({ from, to }: Pick<RingArc, 'from' | 'to'>): number {
  return to > from ? to - from : to - from + 1;
}

export function isOn({ from, to }: Pick<RingArc, 'from' | 'to'>, at: number): boolean {
  return from < to ? at > from && at <= to : at > from || at <= to;
}

function middleOf(arc: Pick<RingArc, 'from' | 'to'>): number {
  return (arc.from + spanOf(arc) / 2) % 1;
}

/** Returns the point at a fraction of a turn, clockwise from the top, at the given radius. */
export function onCircle(turn: number, radius: number): Point {
  const angle = 2 * Math.PI * turn;
  return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) };
}

/** Returns the SVG path of an arc's band or of its outer rim. */
export function arcPath(radius: number, arc: Pick<RingArc, 'from' | 'to'>, part: 'band' | 'rim'): string {
  const startAngle = 2 * Math.PI * arc.from;
  const [innerRadius, outerRadius] = part === 'band' ? [radius - ARC_WIDTH, radius] : [radius + 2, radius + 4];
  return sector()({ startAngle, endAngle: startAngle + 2 * Math.PI * spanOf(arc), innerRadius, outerRadius }) ?? '';
}

/** Returns the middle of an arc, where its label is drawn, and whether the text fits there. */
export function arcMiddle(
  radius: number,
  arc: Pick<RingArc, 'from' | 'to'>,
  text: string,
): Point & { readonly fits: boolean } {
  const way = radius - ARC_WIDTH / 2;
  return {
    ...onCircle(middleOf(arc), way),
    fits: displayWidth(text) <= 3 && lengthOf(text) + 4 <= 2 * Math.PI * way * spanOf(arc),
  };
}

export interface Name extends Point {
  /** The index of the arc. */
  readonly index: number;
  readonly text: string;
  /** True for the label at the owner's longest arc, which is always shown. */
  readonly main: boolean;
  /** The start of the line to the arc, if the label was displaced. */
  readonly from: Point | null;
}

/**
 * Labels each owner at its longest arc, shifting labels that would overlap. Other arcs are labelled if there is room.
 */
export function namesOf(circle: Circle, arcs: readonly RingArc[]): readonly Name[] {
  const order = arcs.map((_, index) => index).toSorted((a, b) => spanOf(arcs[b]!) - spanOf(arcs[a]!) || a - b);
  const longest = new Map<string, number>();
  for (const index of order) if (!longest.has(arcs[index]!.owner)) longest.set(arcs[index]!.owner, index);
  const main = new Set(longest.values());
  const around = 2 * Math.PI * circle.radius;
  const taken: CentredBox[] = [];
  const place = (index: number): readonly Name[] => {
    const arc = arcs[index]!;
    const text = shortName(arc.owner);
    const always = main.has(index);
    if (!always && around * spanOf(arc) < LINE) return [];
    const slide = around * (always ? 0.25 : spanOf(arc) * 0.25);
    for (let step = 0; step <= slide; step = step <= 0 ? 1 - step : -step) {
      const box = nameBox(circle, middleOf(arc) + step / around, text);
      if (taken.some((other) => meet(box, other))) continue;
      taken.push(box);
      return [
        {
          index,
          text,
          x: box.x,
          y: box.y,
          main: always,
          from: Math.abs(step) < 9 ? null : onCircle(middleOf(arc), circle.radius + 1),
        },
      ];
    }
    return [];
  };
  return [...order.filter((index) => main.has(index)), ...order.filter((index) => !main.has(index))].flatMap(place);
}

function nameBox({ radius }: Circle, turn: number, text: string): CentredBox {
  const width = lengthOf(text) + 2;
  const { x, y } = onCircle(turn, 1);
  return { x: x * (radius + GAP + width / 2), y: y * (radius + GAP + LINE / 2), width, height: LINE };
}

function meet(a: CentredBox, b: CentredBox): boolean {
  return Math.abs(a.x - b.x) * 2 < a.width + b.width && Math.abs(a.y - b.y) * 2 < a.height + b.height;
}

export interface KeyPlace extends Point {
  /** The centre of the label, or null if there is no room for it. */
  readonly label: Point | null;
}

/** Places the sorted keys inside the ring. A key that is too close to another moves inwards. */
export function keysInside({ inner }: Circle, keys: readonly RingKey[]): readonly KeyPlace[] {
  const reach = (row: number) => Math.max(10, inner - 9 - row * MIN_DISTANCE);
  const spots = stacked(
    keys,
    (a, b, row) => 2 * Math.PI * reach(row) * Math.min(Math.abs(a - b), 1 - Math.abs(a - b)),
  ).map((row, i) => onCircle(keys[i]!.at, reach(row)));
  const within = (box: CentredBox) =>
    [-1, 1].every((sx) =>
      [-1, 1].every((sy) => Math.hypot(box.x + (sx * box.width) / 2, box.y + (sy * box.height) / 2) < inner - 2),
    );
  return labelled(keys, spots, within, ({ x, y }) =>
    Math.abs(y) > Math.abs(x) * 2
      ? ['inwards', 'left', 'right']
      : x > 0
        ? ['left', 'inwards', 'right']
        : ['right', 'inwards', 'left'],
  );
}

/** Assigns each key to the first row in which it is clear of earlier keys, or else to the row with the most room. */
function stacked(keys: readonly RingKey[], distance: (a: number, b: number, row: number) => number): readonly number[] {
  const rows: number[][] = Array.from({ length: ROWS }, () => []);
  return keys.map(({ at }) => {
    const room = rows.map((row, number) => Math.min(...row.map((other) => distance(at, other, number))));
    const free = room.findIndex((far) => far >= MIN_DISTANCE);
    const row = free >= 0 ? free : room.indexOf(Math.max(...room));
    rows[row]!.push(at);
    return row;
  });
}

type Side = 'left' | 'right' | 'inwards';

/** The order in which keys get labels. Keys with problems come first. */
const URGENT: readonly RingKey['state'][] = ['lost', 'siblings', 'differs', 'hinted', 'agreed'];
const MARK = 12;
const LABEL = 11;

function labelled(
  keys: readonly RingKey[],
  spots: readonly Point[],
  within: (box: CentredBox) => boolean,
  sides: (spot: Point) => readonly Side[],
): readonly KeyPlace[] {
  const taken: CentredBox[] = spots.map((spot) => ({ ...spot, width: MARK, height: MARK }));
  const labels = new Map<number, Point>();
  for (const index of keys
    .map((_, i) => i)
    .toSorted((a, b) => URGENT.indexOf(keys[a]!.state) - URGENT.indexOf(keys[b]!.state) || a - b)) {
    const spot = spots[index]!;
    const width = lengthOf(keyName(keys[index]!.label));
    const beside = MARK / 2 + 2 + width / 2;
    const at: { readonly [side in Side]: Point } = {
      left: { x: spot.x - beside, y: spot.y },
      right: { x: spot.x + beside, y: spot.y },
      inwards: { x: spot.x, y: spot.y - Math.sign(spot.y) * (MARK / 2 + LABEL / 2 + 1) },
    };
    const box = sides(spot)
      .map((side): CentredBox => ({ ...at[side], width, height: LABEL }))
      .find((one) => within(one) && !taken.some((other) => meet(one, other)));
    if (box === undefined) continue;
    taken.push(box);
    labels.set(index, { x: box.x, y: box.y });
  }
  return spots.map((spot, index) => ({ ...spot, label: labels.get(index) ?? null }));
}

/** Truncates a key's name for the label beside its mark. */
export function keyName(label: string): string {
  return cutToColumns(label, 10);
}

/** A row of boxes below the marks of its keys. Positions are measured from the top left. */
export interface Line {
  readonly width: number;
  readonly height: number;
  /** The top edge of the boxes. */
  readonly top: number;
  readonly boxes: readonly { readonly x: number; readonly width: number }[];
  readonly keys: readonly KeyPlace[];
}

/** The height of the boxes, and of the space above them. */
export const BOX_HEIGHT = 62;
const OVER = 11;

export function lineOf(width: number, arcs: readonly RingArc[], keys: readonly RingKey[]): Line {
  const x = (at: number) => Math.max(7, Math.min(width - 7, at * width));
  const rows = stacked(keys, (a, b) => Math.abs(x(a) - x(b)));
  const top = OVER + (keys.length === 0 ? 0 : (Math.max(...rows) + 1) * MIN_DISTANCE);
  const spots = rows.map((row, i) => ({ x: x(keys[i]!.at), y: top - OVER - row * MIN_DISTANCE }));
  const within = (box: CentredBox) => box.x - box.width / 2 >= 0 && box.x + box.width / 2 <= width;
  return {
    width,
    top,
    height: top + BOX_HEIGHT + 2,
    keys: labelled(keys, spots, within, () => ['right', 'left']),
    boxes: arcs.map(({ from, to }) => ({ x: from * width, width: Math.max(2, (to - from) * width) })),
  };
}

/** Returns the text if it fits in a box, and '' otherwise. Text in boxes is slightly larger than other text. */
export function inBox(text: string, width: number): string {
  return 1.15 * lengthOf(text) + 3 <= width ? text : '';
}
