/** The path of each arrow. */
import { isLost, reachesLane, type Message } from '#app/play/diagram/layout/messages.ts';
import { clip, pointOn, type Line, type Point } from '#base/geometry.ts';
import { linkId } from '#model/world.ts';
import type { Grid, Row } from './grid.ts';
import { barOf, LEAD_PX } from './style.ts';

export interface Route {
  readonly message: Message;
  /** The parts that lie in the row. Along a horizontal one, the message is waiting. */
  readonly lines: readonly Line[];
  /** False if it continues in the next row. */
  readonly hasTip: boolean;
  /** Where a message in flight is heading, if nothing is in its way. It places labels, and is not drawn. */
  readonly target: Point | null;
}

/** The length along the lanes of the last part of a message that has waited. */
const HOP_PX = 10;
/** The distance at which a message waits from a tear or a paused server. */
const CLEARANCE_PX = 5;

export function routeArrows({ grid, left, right }: Row): readonly Route[] {
  return grid.layout.arrows.flatMap((message) => {
    if (grid.xOf(message.sent) >= right || (reachesLane(message) && grid.xOf(message.ended) < left)) return [];
    const { points, target = null } = pathOf(grid, message);
    const tip = points.at(-1)!;
    if (tip.x <= left + 0.01) return [];
    const lines = points.slice(1).map((point, index) => clip([points[index]!, point], left - LEAD_PX, right));
    return [{ message, lines: lines.filter((line) => line !== null), hasTip: tip.x <= right + 0.01, target }];
  });
}

interface Path {
  readonly points: readonly Point[];
  readonly target?: Point;
}

function pathOf(grid: Grid, message: Message): Path {
  const { sent, ended } = message;
  const [sender, receiver] = [grid.laneOf(message.from), grid.laneOf(message.to)];
  const direction = Math.sign(receiver.y - sender.y);
  const column = grid.columnOf(sent);
  const start = { x: grid.xOf(sent), y: sender.y + (direction || -1) * grid.halfWidthAt(sender, sent) };
  const y = receiver.y - (direction || 1) * grid.halfWidthAt(receiver, reachesLane(message) ? ended : sent);
  /** The flight that takes one message delay. */
  const direct: Line = [start, { x: column.x + column.length, y }];
  const tip = { x: grid.xOf(ended), y: message.fate === 'down' ? receiver.y : y };
  if (direction === 0) {
    const apex = { x: pointOn(direct, 0.5).x, y: Math.max(2, start.y - grid.style.pitch / 3) };
    return { points: reachesLane(message) ? [start, apex, tip] : [start, apex] };
  }
  const obstacle = findObstacle(grid, message, direct);
  if (!reachesLane(message)) return unfinishedPath(grid, message, direct, obstacle);
  if (obstacle === null) return { points: [start, tip] };
  const leaves = Math.min(obstacle.until, tip.x - HOP_PX);
  return { points: leaves > obstacle.x ? [start, obstacle, { x: leaves, y: obstacle.y }, tip] : [start, tip] };
}

/** Where a message stops, and the position at which its way is free again. */
interface Obstacle extends Point {
  readonly until: number;
}

/** A message stops at a cut, or beside the lane of a paused server, whichever it meets first. */
function findObstacle(grid: Grid, message: Message, direct: Line): Obstacle | null {
  const [cut, pause] = [findCut(grid, message, direct), findPause(grid, message, direct)];
  return cut === null || (pause !== null && pause.x < cut.x) ? pause : cut;
}

const shareAt = ([start, end]: Line, y: number): number => (y - start.y) / (end.y - start.y);

const shareOfClearance = ([start, end]: Line): number => CLEARANCE_PX / Math.abs(end.y - start.y);

function findCut(grid: Grid, message: Message, direct: Line): Obstacle | null {
  const { from, to, sent, ended, fate } = message;
  const cuts = grid.layout.cuts.filter((cut) => cut.from <= ended && cut.to > sent && cut.links[linkId(from, to)]?.cut);
  // Some notices of a lost connection arrive despite the cut.
  if (cuts.length === 0 || (reachesLane(message) && ended < cuts.at(-1)!.to)) return null;
  const [since, until] = [grid.xOf(cuts[0]!.from), grid.xOf(cuts.at(-1)!.to)];
  const shares = grid.tears
    .filter(([left]) => left.x === since)
    .map(([left]) => shareAt(direct, left.y))
    .filter((one) => one > 0 && one < 1);
  const share = shares.length === 0 ? shortOfLane(grid, direct) : Math.min(...shares);
  const stop = pointOn(direct, fate === 'cut' ? share : Math.max(share / 2, share - shareOfClearance(direct)));
  const x = Math.max(since, stop.x) + (fate === 'cut' ? offsetOfCross(grid, message) : 0);
  return { x: Math.min(x, until + HOP_PX, grid.length), y: stop.y, until };
}

/** Keeps the crosses of a broadcast apart. The message for the farthest lane reaches the tear first. */
function offsetOfCross(grid: Grid, message: Message): number {
  const distanceOf = ({ from, to }: Message): number => Math.abs(grid.laneOf(to).y - grid.laneOf(from).y);
  const lost = grid.columnOf(message.sent).arrows.filter(({ sent, fate }) => sent === message.sent && fate === 'cut');
  return HOP_PX * new Set(lost.map(distanceOf).filter((distance) => distance > distanceOf(message))).size;
}

function findPause(grid: Grid, message: Message, direct: Line): Obstacle | null {
  const { to, sent, ended } = message;
  const [start, end] = direct;
  const { states, y } = grid.laneOf(to);
  const pause = states.find(
    ({ shape, seq }, index) => shape === 'paused' && seq < ended && (states[index + 1]?.seq ?? Infinity) > sent,
  );
  if (pause === undefined || (isLost(message) && grid.xOf(ended) <= end.x)) return null;
  const edge = y - (Math.sign(end.y - start.y) * barOf(grid.style)) / 2;
  const stop = pointOn(direct, Math.max(0.3, shareAt(direct, edge) - shareOfClearance(direct)));
  return { x: Math.max(stop.x, grid.xOf(pause.seq)), y: stop.y, until: Infinity };
}

/** The share of its flight at which a message is between the last two lanes, which shows where it was going. */
function shortOfLane({ style }: Grid, [start, end]: Line): number {
  return 1 - 0.45 * Math.min(1, style.pitch / Math.abs(end.y - start.y));
}

function unfinishedPath(grid: Grid, { fate, ended }: Message, direct: Line, obstacle: Obstacle | null): Path {
  const [start, target] = direct;
  const stop = obstacle ?? pointOn(direct, shortOfLane(grid, direct));
  if (fate === 'in-flight') return { points: [start, stop], ...(obstacle === null && { target }) };
  // A message that a later fault destroys gets as far as that fault.
  const lost = { x: Math.max(stop.x, grid.xOf(ended)), y: stop.y };
  const hasWaited = obstacle !== null && lost.x > stop.x;
  return { points: hasWaited ? [start, stop, lost] : [start, lost] };
}
