/**
 * Interprets a stroke drawn on the stage's background. A closed stroke separates the servers inside it. An open stroke
 * cuts every link that it crosses, which is a partition if it disconnects a node. Further strokes split the groups
 * again.
 */
import { polygonContains } from 'd3';
import { withWholeSites } from '#app/play/faults/site-links.ts';
import type { Point } from '#base/geometry.ts';
import type { Choice } from '#model/choice.ts';
import { isSendingTraffic } from '#model/clients.ts';
import type { NodeId } from '#model/protocol.ts';
import { sitesIn } from '#model/sites.ts';
import { linkId, type World } from '#model/world.ts';
import { bothDirections, groupsOf, isCut, pairsOf, separate, type Groups } from '#ui/run/stage/links/groups.ts';
import { along, type Place } from '#ui/run/stage/geometry/lane.ts';
import type { Layout } from '#ui/run/stage/geometry/layout.ts';

export interface Stroke {
  readonly choice: Choice;
  /** The resulting groups of servers. */
  readonly groups: Groups;
  /** True if the stroke would create a new group. */
  readonly parts: boolean;
  /** The links that it would cut, as pairs. */
  readonly pairs: readonly Pair[];
}

type Pair = readonly [NodeId, NodeId];

type Nodes = Pick<Layout, 'servers' | 'clients' | 'spares'>;

/** The choice that a finished stroke makes, if it has an effect. */
export function choiceForStroke(points: readonly Point[], nodes: Nodes, world: World): Choice | undefined {
  // A client that sends traffic keeps its links, so that it can find the side that works. In a site, it has no such choice.
  const clients = nodes.clients.filter(({ id }) => sitesIn(world.network) !== null || !isSendingTraffic(world, id));
  const choice = strokeMeaning(points, { ...nodes, clients }, world.links)?.choice;
  return choice && withWholeSites(world.network, choice);
}

/** Returns null if the stroke has no effect. In a partition, each client goes with the side on which it is drawn. */
export function strokeMeaning(points: readonly Point[], nodes: Nodes, links: World['links']): Stroke | null {
  const spares = nodes.servers.filter(({ id }) => nodes.spares?.includes(id));
  if (spares.length > 0) {
    const servers = nodes.servers.filter((place) => !spares.includes(place));
    const ofMembers = strokeMeaning(points, { servers, clients: [...spares, ...nodes.clients] }, links);
    if (ofMembers?.choice.type === 'partition') return ofMembers;
  }
  const stroke = meaningForServers(points, nodes.servers, links);
  if (stroke?.choice.type !== 'partition') return stroke;
  const [first, last] = [points[0]!, points.at(-1)!];
  // An open stroke is extended at both ends, because it need not reach as far as the clients.
  const border = isClosed(points)
    ? [...points, first]
    : [along({ from: first, to: last }, -FAR), ...points, along({ from: first, to: last }, FAR)];
  const groups = stroke.groups.map((group) => [
    ...group,
    ...nodes.clients.filter((client) => belongsTo(client, group, border, nodes.servers, links)).map(({ id }) => id),
  ]);
  return { ...stroke, choice: { type: 'partition', groups } };
}

/** A multiple of a stroke's length that lies outside the stage. */
const FAR = 100;

/** A client with a cut link into its group is left out, because the partition would restore that link. */
function belongsTo(
  client: Place,
  group: readonly NodeId[],
  border: readonly Point[],
  servers: readonly Place[],
  links: World['links'],
): boolean {
  const isAcross = (server: Place): number => crossings(border, client, server) % 2;
  const [nearest] = servers
    .filter(({ id }) => !isCut(links, client.id, id))
    .toSorted((a, b) => isAcross(a) - isAcross(b) || distance(client, a) - distance(client, b));
  const hasCut = group.some((id) => bothDirections(client.id, id).some((link) => links[link]?.cut === true));
  return nearest !== undefined && group.includes(nearest.id) && !hasCut;
}

function meaningForServers(points: readonly Point[], servers: readonly Place[], links: World['links']): Stroke | null {
  const ids = servers.map(({ id }) => id);
  const whole = pairsOf(ids).filter(([a, b]) => !isCut(links, a, b));
  const now = groupsOf(ids, (a, b) => isCut(links, a, b));
  const enclosed = isClosed(points) ? inside(points, servers) : [];
  if (enclosed.length > 0 && enclosed.length < ids.length)
    return meaning(
      separate(now, enclosed),
      now,
      whole.filter(([a, b]) => enclosed.includes(a) !== enclosed.includes(b)),
      links,
    );
  const crossed = whole.filter(([a, b]) => crossings(points, servers[ids.indexOf(a)]!, servers[ids.indexOf(b)]!) > 0);
  if (crossed.length === 0) return null;
  const after = groupsOf(
    ids,
    (a, b) => isCut(links, a, b) || crossed.some(([c, d]) => (c === a && d === b) || (c === b && d === a)),
  );
  return meaning(after, now, crossed, links);
}

/**
 * A clean split becomes a partition. If cut links remain inside a group, the links are cut individually instead,
 * because a partition would restore them.
 */
function meaning(groups: Groups, now: Groups, pairs: readonly Pair[], links: World['links']): Stroke {
  const groupOf = (id: NodeId) => groups.find((group) => group.includes(id));
  const parts = groups.length > now.length;
  const clean =
    pairs.every(([a, b]) => groupOf(a) !== groupOf(b)) &&
    groups.every((group) =>
      pairsOf(group).every((pair) => bothDirections(...pair).every((link) => links[link]?.cut !== true)),
    );
  const choice: Choice =
    parts && clean
      ? { type: 'partition', groups }
      : { type: 'cut', links: pairs.flatMap((pair) => bothDirections(...pair)) };
  return { choice, groups, parts, pairs };
}

/**
 * Interprets a drag between two nodes: it cuts a working link and restores a cut one. `oneWay` limits it to that
 * direction.
 */
export function dragMeaning(a: NodeId, b: NodeId, links: World['links'], oneWay = false): Choice {
  const meant = oneWay ? [linkId(a, b)] : bothDirections(a, b);
  return { type: meant.every((link) => links[link]?.cut === true) ? 'mend' : 'cut', links: meant };
}

/** A stroke is closed if the gap between its ends is less than a thumb's width or a quarter of its length. */
function isClosed(points: readonly Point[]): boolean {
  const [first, last] = [points[0], points.at(-1)];
  if (first === undefined || last === undefined || points.length < 4) return false;
  const length = points.reduce((sum, point, i) => sum + (i === 0 ? 0 : distance(points[i - 1]!, point)), 0);
  return distance(first, last) < Math.max(44, length / 4);
}

function inside(points: readonly Point[], servers: readonly Place[]): readonly NodeId[] {
  const polygon = points.map(({ x, y }): [number, number] => [x, y]);
  return servers.filter(({ x, y }) => polygonContains(polygon, [x, y])).map(({ id }) => id);
}

function crossings(points: readonly Point[], a: Point, b: Point): number {
  return points.filter((point, i) => i > 0 && intersect(points[i - 1]!, point, a, b)).length;
}

function intersect(a: Point, b: Point, c: Point, d: Point): boolean {
  return side(a, b, c) !== side(a, b, d) && side(c, d, a) !== side(c, d, b);
}

/** Returns which side of the line from a to b a point is on. */
function side(a: Point, b: Point, point: Point): boolean {
  return (b.x - a.x) * (point.y - a.y) > (b.y - a.y) * (point.x - a.x);
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}
