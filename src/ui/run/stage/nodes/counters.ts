/** The counters of the nodes that are collecting a quorum, each at a free place beside its node. */
import { actorsIn, beatsIn } from '#app/play/stepping/round-at.ts';
import type { Box, Point, Size } from '#base/geometry.ts';
import { displayWidth } from '#base/display-width.ts';
import type { Counter, StageView } from '#model/stage-view.ts';
import type { NodeId } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import type { Round, Tally } from '#model/story/story.ts';
import type { Now } from '#ui/run/now.ts';
import { boxAt, crosses, isFree } from '#ui/run/stage/geometry/free-space.ts';
import { border, type Place } from '#ui/run/stage/geometry/lane.ts';
import { areaOf, type Layout, type Type } from '#ui/run/stage/geometry/layout.ts';
import type { Figure } from './figures.ts';

export interface CounterForm extends Size {
  /** The diameter of a pip. Large ones have their voter's name. */
  readonly pip: number;
  /** 0 leaves out the heading. */
  readonly fontSize: number;
  readonly padding: number;
}

export interface PlacedCounter extends Box {
  readonly figure: Figure;
  readonly counter: Counter;
  readonly form: CounterForm;
}

const MAX_COUNTERS = 3;
/** How many of a round's events are searched for the one that completed its quorum. */
const LOOK_BACK = 60;

export function isReached({ nodes, need, old }: Tally): boolean {
  return nodes.length >= need && (old === undefined || isReached(old));
}

/** Whether the voter is all that a count lacks to become this quorum. */
function completes(voter: NodeId, count: Tally, quorum: Tally): boolean {
  const nodes = count.nodes.length >= count.need ? count.nodes : [...count.nodes, voter];
  return (
    new Set(nodes).size >= count.need &&
    nodes.every((id) => quorum.nodes.includes(id)) &&
    (count.old === undefined || completes(voter, count.old, quorum.old!))
  );
}

function merge({ nodes, need, of, old }: Tally, quorum: Tally): Tally {
  const merged = { nodes: [...new Set([...nodes, ...quorum.nodes])], need, of };
  return old === undefined ? merged : { ...merged, old: merge(old, quorum.old!) };
}

/**
 * A node forgets its count as soon as it has enough. This finds the event of the round in which that happened, so that
 * the full counter stays on screen for the rest of the round.
 */
export function completedCounter(
  round: Round | null,
  { branch, cursor }: Pick<Now, 'branch' | 'cursor'>,
  stageView: StageView,
): { readonly node: NodeId; readonly counter: Counter } | null {
  const quorum = round?.quorum;
  if (round === null || quorum === undefined || !isReached(quorum)) return null;
  const last = Math.min(cursor, round.to);
  for (let seq = last; seq >= Math.max(1, round.from, last - LOOK_BACK); seq--) {
    const { node, packet } = branch.moments[seq]!;
    const { world } = branch.moments[seq - 1]!;
    if (node === null || !serversIn(world, branch.scenario).includes(node)) continue;
    const { counter } = stageView.server(world.nodes[node]!, node, branch.checkStates[seq - 1]!.observed);
    if (counter?.need !== quorum.need || counter.old?.need !== quorum.old?.need || isReached(counter)) continue;
    // In a user's protocol, several servers count at once, and a message from a member of the quorum need not count.
    const after = stageView.server(branch.moments[seq]!.world.nodes[node]!, node, branch.checkStates[seq]!.observed);
    if (counter.unit === 'server' && after.counter?.nodes.join() === counter.nodes.join()) continue;
    if (completes(packet?.from ?? node, counter, quorum))
      return { node, counter: { ...counter, ...merge(counter, quorum), pending: [] } };
  }
  return null;
}

/** The nodes that act in a round, and those whose requests they respond to. */
export function collectorsIn(round: Round | null, { branch }: Pick<Now, 'branch'>): readonly NodeId[] {
  return round === null ? [] : [...beatsIn(round).map(({ owner }) => owner), ...actorsIn(round, branch)];
}

type Count = Pick<PlacedCounter, 'figure' | 'counter'>;

/** If not all counters find room, those of the round's `collectors` come first, and then a leader's. */
export function placeCounters(
  figures: readonly Figure[],
  completed: ReturnType<typeof completedCounter>,
  layout: Layout,
  obstacles: readonly Box[],
  collectors: readonly NodeId[] = [],
): readonly PlacedCounter[] {
  const counts = figures.flatMap((figure): Count[] => {
    const isDone = completed?.node === figure.id && figure.record.status !== 'down';
    const counter = isDone ? completed.counter : figure.summary.counter;
    return counter === undefined ? [] : [{ figure, counter }];
  });
  const rankOf = ({ figure: { id, look } }: Count): number =>
    [id === completed?.node, collectors.includes(id), look.tone === 'leading', true].indexOf(true);
  const ranked = counts.toSorted((a, b) => rankOf(a) - rankOf(b));
  // Placing them in the servers' order keeps them from swapping places from one round to the next.
  const chosen = counts.filter((count) => ranked.indexOf(count) < MAX_COUNTERS);
  const placed = placeInOrder(chosen, layout, obstacles);
  return placed.length === chosen.length ? placed : placeInOrder(ranked, layout, obstacles);
}

function placeInOrder(counts: readonly Count[], layout: Layout, obstacles: readonly Box[]): readonly PlacedCounter[] {
  const placed: PlacedCounter[] = [];
  for (const { figure, counter } of counts) {
    if (placed.length === MAX_COUNTERS) break;
    const options = formsOf(counter, layout.type).flatMap((form, rank) =>
      placesBeside(figure, form, layout, [...obstacles, ...placed]).map(({ box, cost }) => ({
        placed: { ...box, figure, counter, form },
        cost: cost + rank * COST.smaller + (counter.old !== undefined && form.fontSize === 0 ? COST.unlabelled : 0),
      })),
    );
    if (options.length > 0) placed.push(options.reduce((a, b) => (b.cost < a.cost ? b : a)).placed);
  }
  return placed;
}

export const PIP_GAP = 4;
/** The extra space for the bar at the quorum. */
export const BAR_GAP = 6;

/** From largest to smallest. The size does not depend on the count, so that the counter stays where it is. */
function formsOf(counter: Counter, { isLarge, small }: Type): readonly CounterForm[] {
  const of = Math.max(counter.of, counter.old?.of ?? 0);
  const [rows, headingEms] =
    counter.old === undefined ? [1, Math.max(10.8, 7.6 + 0.6 * displayWidth(counter.label ?? ''))] : [2, 13.6];
  const form = (pip: number, fontSize: number, padding: number): CounterForm => ({
    pip,
    fontSize,
    padding,
    width: Math.max(of * (pip + PIP_GAP) - PIP_GAP + BAR_GAP, headingEms * fontSize) + 2 * padding,
    height: rows * (pip + 1.5 * fontSize + padding) + padding,
  });
  return [...(isLarge && of <= 7 ? [form(26, 13, 11)] : []), form(13, isLarge ? 11.5 : small + 0.5, 7), form(10, 0, 5)];
}

/**
 * In px of distance: a smaller form, two rows without their headings, a place on a route of the node's own messages, one
 * nearer to another server, and one that touches the box of a site.
 */
const COST = { smaller: 70, unlabelled: 200, ownRoute: 150, clientRoute: 45, stranger: 60, site: 200 } as const;
const DIRECTIONS = Array.from({ length: 24 }, (_, i) => ({
  x: Math.cos((i * Math.PI) / 12),
  y: Math.sin((i * Math.PI) / 12),
}));
const GAPS = [10, 24, 44, 70];
/** Reaches past the outcome that is written beside a coordinator. It costs half, so that it beats a smaller form. */
const GAP_PAST_OUTCOME = 132;

function placesBeside({ place, summary }: Figure, size: Size, layout: Layout, taken: readonly Box[]) {
  if (layout.counterPlaces !== undefined)
    return layout.counterPlaces(layout, place, size).filter(({ box }) => isFree(box, taken, areaOf(layout)));
  const ground = layout.grounds?.find(({ nodes }) => nodes.includes(place.id));
  const area = { ...areaOf(layout), left: (ground?.left ?? 0) + 8, right: (ground?.right ?? layout.width) - 8 };
  const others = Object.values(layout.places).filter(
    (one) => one !== place && (ground?.nodes.includes(one.id) ?? true),
  );
  const own: Place = { ...place, shape: 'box', halfWidth: size.width / 2, halfHeight: size.height / 2 };
  const within = (value: number, min: number, max: number) => Math.max(min, Math.min(max, value));
  // A coordinator that has decided is replying to its client.
  const clientCost = summary.outcome ? COST.ownRoute : COST.clientRoute;
  const gaps = summary.outcome ? [...GAPS, GAP_PAST_OUTCOME] : GAPS;
  return DIRECTIONS.flatMap((direction) =>
    gaps.flatMap((gap) => {
      const reach = border(place, direction) + gap + border(own, direction);
      const x = within(place.x + reach * direction.x, area.left + own.halfWidth, area.right - own.halfWidth);
      const y = within(place.y + reach * direction.y, area.top + own.halfHeight, area.bottom - own.halfHeight);
      const box = boxAt({ x, y }, size);
      const padded = boxAt({ x, y }, { width: size.width + 8, height: size.height + 8 });
      if (
        !isFree(box, [], area) ||
        !isFree(padded, taken, { left: 0, top: 0, right: layout.width, bottom: layout.height })
      )
        return [];
      const gapTo = (to: Point) =>
        Math.hypot(Math.max(box.left - to.x, 0, to.x - box.right), Math.max(box.top - to.y, 0, to.y - box.bottom));
      const wide = boxAt({ x, y }, { width: size.width + 30, height: size.height + 30 });
      const cost = others.reduce(
        (sum, other) =>
          sum +
          (crosses([place, other], wide) ? (other.shape === 'box' ? clientCost : COST.ownRoute) : 0) +
          (other.shape === 'circle' && gapTo(other) < gapTo(place) ? COST.stranger : 0),
        Math.abs(gapTo(place) - place.halfWidth - 24) * (gap === GAP_PAST_OUTCOME ? 0.5 : 1),
      );
      return [{ box, cost: cost + (isFree(padded, layout.enclosures ?? [], padded) ? 0 : COST.site) }];
    }),
  );
}
