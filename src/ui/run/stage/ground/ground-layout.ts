/**
 * The layout in which each side of a partition has its own ground. The nodes are as large as possible, and shrink until
 * all of them and their values fit.
 */
import type { Box } from '#base/geometry.ts';
import type { NodeId } from '#model/protocol.ts';
import { LIMITS } from '#model/world.ts';
import { bodyOf, isFree, outlineOf, slotBeside, tagBoxOf, type Slot } from '#ui/run/stage/geometry/free-space.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import {
  areaOf,
  AUDIENCE_TYPE,
  placementOf,
  rowHeightOf,
  SMALL_TYPE,
  tearReachOf,
} from '#ui/run/stage/geometry/layout.ts';
import type { Ground, Layout, Room, Type } from '#ui/run/stage/geometry/layout.ts';
import { distance } from '#ui/run/stage/geometry/route.ts';
import type { Groups } from '#ui/run/stage/links/groups.ts';
import {
  card,
  nearEarlierPlaces,
  rowsOf,
  SHAPES,
  type Candidate,
  type Marks,
  type Party,
  type Shape,
} from './shapes.ts';
import type { Cast } from './sides.ts';

export interface Plan {
  readonly cast: Cast;
  readonly shape: Shape;
  readonly hub?: NodeId | undefined;
  /** Every server needs a slot for its values. */
  readonly hasValues: boolean;
}

/** The sizes that are tried, relative to the largest. */
const SHRINKING = [1, 0.9, 0.8, 0.7, 0.6, 0.5, 0.4];
const RADIUS = { min: 11, max: 48 } as const;
const EDGE = 8;
/** The cost of a server without the slot that it needs, and of a node that has no room. */
const COST = { noSlot: 200, misfit: 10_000 } as const;
const TAG_WIDTHS = [128, 112, 96, 84, 72, 62, 52, 44];

export function layoutWhole(room: Room, plan: Plan): Layout {
  const { servers, clients, resource } = plan.cast;
  return bestLayout(room, plan, [[...servers, ...clients, ...(resource === null ? [] : [resource])]], null).finish();
}

/** `whole` is the layout without a partition. If the sides do not fit next to each other, the nodes stay there. */
export function layoutTorn(room: Room, plan: Plan, sides: Groups, whole: Layout): Layout {
  const meanX = (ids: readonly NodeId[]): number =>
    Math.round(ids.reduce((sum, id) => sum + whole.places[id]!.x, 0) / ids.length);
  const centreOf = (side: readonly NodeId[]): number => {
    const servers = side.filter((id) => plan.cast.servers.includes(id));
    return meanX(servers.length > 0 ? servers : side);
  };
  const labelled = {
    ...room,
    bottom: Math.min(room.bottom, room.height - room.type.small - (room.type.isLarge ? 19 : 13)),
  };
  const ordered = sides.toSorted((a, b) => centreOf(a) - centreOf(b) || meanX(a) - meanX(b));
  const { finish, cost } = bestLayout(labelled, plan, ordered, whole);
  const { grounds: _, ...unmoved } = whole;
  return cost < COST.misfit ? finish() : unmoved;
}

/** The nodes keep the places that they had during the partition, on one ground. */
export function layoutHealed(torn: Layout, whole: Layout): Layout {
  return torn.grounds === undefined ? whole : { ...torn, grounds: whole.grounds!, hasDetours: true };
}

interface Attempt {
  readonly cost: number;
  /** Adds the tags and the slots for notes, which only the chosen attempt needs. */
  readonly finish: () => Layout;
}

/** The nodes on one ground, with their slots. */
interface Fit {
  readonly places: Candidate;
  readonly slots: Layout['slots'];
  readonly area: Box;
  readonly cost: number;
}

function bestLayout(room: Room, plan: Plan, sides: Groups, whole: Layout | null): Attempt {
  let best: Attempt | undefined;
  for (const factor of SHRINKING) {
    const type = room.type.isLarge && factor < 0.75 ? SMALL_TYPE : room.type;
    const attempt = tryLayout({ ...room, type }, plan, marksOf(room, type, plan, factor), sides, whole);
    if (attempt.cost < COST.noSlot) return attempt;
    if (best === undefined || attempt.cost <= best.cost - COST.noSlot) best = attempt;
  }
  return best!;
}

function marksOf({ width, height }: Room, type: Type, { cast, shape, hasValues }: Plan, factor: number): Marks {
  const share = (cast.servers.length > 6 ? 0.8 : 1) * (shape === 'rows' ? 0.82 : 1) * factor;
  const radius = Math.max(RADIUS.min, Math.round(share * Math.min(RADIUS.max, 0.1 * height + 1, 0.08 * width)));
  const isCrowded = factor < 0.55 || cast.clients.length > LIMITS.clients;
  const letters = { circle: 8.2, chain: 8.2, star: 9.6, rows: 10.8 }[shape] * Math.min(1, factor + 0.15);
  return {
    radius,
    crown: shape === 'star' ? 0 : Math.round(6 + 0.32 * radius),
    card: isCrowded
      ? { width: 3.4 * type.main, height: type.main + 10 }
      : { width: letters * type.main, height: type.main + 2 * type.small + (type.isLarge ? 28 : 16) },
    spread: type === AUDIENCE_TYPE ? 1.4 : 1,
    slot: hasValues ? slotSizeOf(type, factor) : null,
  };
}

function slotSizeOf(type: Type, factor: number) {
  return { width: 8.6 * type.main * Math.min(1, factor + 0.1), height: (factor < 0.65 ? 1 : 2) * rowHeightOf(type) };
}

function tryLayout(room: Room, plan: Plan, marks: Marks, sides: Groups, whole: Layout | null): Attempt {
  const { cast, shape } = plan;
  const grounds = groundsOf(room, plan, sides);
  const onTears = placeOnTears(room, plan, marks, grounds);
  const isInside = onTears.every((place) => isFree(bodyOf(place), [], areaOf(room)));
  const fits = grounds.map(({ left, right, nodes }, i) => {
    const [isFirst, isLast] = [i === 0, i === grounds.length - 1];
    const inset = (reach: number): Box => ({
      ...areaOf(room),
      left: left + (isFirst ? EDGE : reach),
      right: right - (isLast ? EDGE : reach),
    });
    const party: Party = {
      servers: cast.servers.filter((id) => nodes.includes(id)),
      clients: cast.clients.filter((id) => nodes.includes(id)),
      resource: nodes.find((id) => id === cast.resource) ?? null,
      outer: isFirst && isLast ? 'both' : isFirst ? 'left' : 'right',
      cast,
      hub: shape === 'star' ? cast.servers[0] : plan.hub,
    };
    const area = inset(tearReachOf(room.type) + 2);
    const lower = { ...area, top: area.top + marks.card.height };
    const areas = onTears.length === 0 ? [area] : [area, lower, inset(marks.card.width / 2 + 4)];
    let best: Fit | undefined;
    const regular = areas.flatMap((one) => SHAPES[shape](one, party, marks));
    const candidates =
      shape === 'circle' && whole !== null
        ? [...nearEarlierPlaces(whole.places, regular, area, marks), ...regular.map((one) => turnedLike(whole, one))]
        : regular;
    for (const [rank, places] of candidates.entries()) {
      if (best !== undefined && best.cost <= rank) break;
      const { cost, slots } = fitOf(places, area, onTears, marks, shape);
      if (best === undefined || cost + rank < best.cost) best = { places, slots, area, cost: cost + rank };
    }
    return best!;
  });
  return {
    cost: Math.max(isInside ? 0 : COST.misfit, ...fits.map(({ cost }) => cost)),
    finish: () => ({ ...finishLayout(room, plan, marks, fits, onTears), grounds }),
  };
}

function finishLayout(
  room: Room,
  { cast, shape }: Plan,
  marks: Marks,
  fits: readonly Fit[],
  onTears: Candidate,
): Layout {
  const all = [...fits.flatMap(({ places }) => places), ...onTears];
  const inOrder = (ids: readonly (NodeId | null)[]) => ids.flatMap((id) => all.filter((place) => place.id === id));
  const slots = new Map(fits.flatMap((fit) => [...fit.slots]));
  const tagWidth = TAG_WIDTHS.find((width) => doTagsFit(all, slots, width, marks, areaOf(room))) ?? 0;
  const taken = [...all.flatMap((place) => outlineOf(place, marks.crown, tagWidth)), ...slots.values()];
  // Other nodes get a slot for their notes if there happens to be room.
  for (const { places, area } of fits)
    for (const place of places.filter(({ id }) => !slots.has(id))) {
      const size = { width: 8 * room.type.small + 16, height: rowHeightOf(room.type) };
      const slot = slotBeside([place, reachOf(place, marks)], size, taken, area, linesOf(places, shape));
      if (slot === undefined) continue;
      slots.set(place.id, slot);
      taken.push(slot);
    }
  const placement = placementOf(inOrder([...cast.servers, cast.resource]), inOrder(cast.clients), slots);
  return { ...room, ...placement, tagWidth, crown: marks.crown };
}

/** Divides the stage's width according to what each side needs. */
function groundsOf({ width }: Room, { cast, shape }: Plan, sides: Groups): readonly Ground[] {
  const weights = sides.map((side) => {
    const servers = side.filter((id) => cast.servers.includes(id)).length;
    const guests = side.length - servers;
    if (shape === 'circle') return Math.max(Math.sqrt(servers), 0.6) + (guests > 0 ? 0.35 : 0);
    return Math.max(servers, 1.4 * Math.min(2, guests)) + 0.8;
  });
  const edge = (count: number) =>
    (width * weights.slice(0, count).reduce((a, b) => a + b, 0)) / weights.reduce((a, b) => a + b, 0);
  return sides.map((nodes, i) => ({ left: edge(i), right: edge(i + 1), nodes }));
}

/** The nodes that reach several sides stand on the first tear. */
function placeOnTears(room: Room, { cast, shape }: Plan, marks: Marks, grounds: readonly Ground[]): Candidate {
  const isBetween = (id: NodeId): boolean => !grounds.some(({ nodes }) => nodes.includes(id));
  const [x, pitch] = [grounds[0]!.right, marks.card.height + 6];
  const rows = rowsOf(areaOf(room), cast, marks);
  const clients = cast.clients.filter(isBetween);
  const top = shape === 'rows' ? rows.clients - (clients.length - 1) * pitch : room.top + marks.card.height / 2;
  return [
    ...clients.map((id, i) => card(id, { x, y: top + i * pitch }, marks.card)),
    ...(cast.resource !== null && isBetween(cast.resource)
      ? [card(cast.resource, { x, y: rows.resource }, marks.card)]
      : []),
  ];
}

/** Rotates the servers of a ring so that they move as little as possible, and keep their order. */
function turnedLike(whole: Layout, places: Candidate): Candidate {
  const ring = places.filter(({ shape }) => shape === 'circle');
  const turns = ring.map((_, turn) => ring.map((place, i) => ({ ...place, id: ring[(i + turn) % ring.length]!.id })));
  const travel = (turned: Candidate) => turned.reduce((sum, one) => sum + distance(one, whole.places[one.id]!) ** 2, 0);
  return [...(turns.toSorted((a, b) => travel(a) - travel(b))[0] ?? []), ...places.slice(ring.length)];
}

/** A node with its crown and a short tag. */
function reachOf(place: Place, { crown, slot }: Marks): Box {
  if (place.shape === 'box') return bodyOf(place);
  const { left, right, bottom } = tagBoxOf(place, Math.max(2 * place.halfWidth + 4, slot === null ? 0 : 74));
  return { ...bodyOf(place, crown), left, right, bottom };
}

/** The pairs of nodes between which most messages travel. */
function linesOf(places: Candidate, shape: Shape): readonly (readonly [Place, Place])[] {
  const servers = places.filter((place) => place.shape === 'circle');
  const pairs = places.flatMap((a, i) => servers.slice(0, i).map((b) => [a, b] as const));
  return shape === 'star' ? pairs.filter(([, b]) => b === servers[0]) : pairs;
}

function fitOf(places: Candidate, area: Box, onTears: Candidate, marks: Marks, shape: Shape) {
  const { radius, crown, slot: size } = marks;
  const ring = places.filter((place) => place.shape === 'circle');
  // Neighbours need room for the messages between them.
  const apart = radius * (shape === 'circle' ? (ring.length > 5 ? 2.6 : 3.3) : 2.3);
  const taken = onTears.map((place) => bodyOf(place));
  let cost = 0;
  for (const place of places) {
    const outline = outlineOf(place, crown, 2 * radius + 4);
    const padded = place.shape === 'box' ? [bodyOf({ ...place, halfWidth: place.halfWidth + 2 })] : outline;
    const isClose = ring.some((other) => other !== place && ring.includes(place) && distance(place, other) < apart);
    const isInside = outline.every((box) => isFree(box, [], area)) && place.halfWidth >= RADIUS.min;
    if (isClose || !isInside || !padded.every((box) => isFree(box, taken, ANYWHERE))) cost += COST.misfit;
    taken.push(...outline);
  }
  const slots = new Map<NodeId, Slot>();
  if (size === null || cost > 0) return { cost, slots };
  const lines = linesOf(places, shape);
  for (const place of ring.toReversed()) {
    const slot = slotBeside([place, reachOf(place, marks)], size, taken, area, lines);
    cost += slot === undefined ? COST.noSlot : Math.min(slot.cost, 20);
    if (slot === undefined) continue;
    slots.set(place.id, slot);
    taken.push(slot);
  }
  return { cost, slots };
}

const ANYWHERE: Box = { left: -Infinity, top: -Infinity, right: Infinity, bottom: Infinity };

function doTagsFit(all: Candidate, slots: Layout['slots'], width: number, { crown }: Marks, area: Box): boolean {
  const outlines = all.map((place) => outlineOf(place, crown, width));
  return all.every(
    (place, i) =>
      place.shape === 'box' ||
      [...outlines.toSpliced(i, 1), [...slots.values()]].every((boxes) => isFree(tagBoxOf(place, width), boxes, area)),
  );
}
