/** Rewrites a choice for a resized cluster, so that it acts on the servers that have the same roles. */
import { groupsOf, isCut } from '#app/run/sides.ts';
import type { Miss } from '#app/share/steps.ts';
import { addCuts, isolateNode } from '#kernel/cuts.ts';
import { linksBetween } from '#kernel/partitions.ts';
import { refusal } from '#kernel/permits.ts';
import { nodesOf, renameNodes } from '#model/choice-nodes.ts';
import { CATEGORY, type Choice, type ChoiceOf } from '#model/choice.ts';
import type { LinkId } from '#model/ids.ts';
import { renameIn } from '#model/name-syntax.ts';
import type { NodeId } from '#model/protocol.ts';
import { freeServerName } from '#model/server-names.ts';
import { serversIn, withCurrentNodes } from '#model/servers.ts';
import { print } from '#model/text.ts';
import { endsOf, linkId, type Packet } from '#model/world.ts';
import { isMajority, leads, membersAmong, sideOf, type Cast } from './cast.ts';
import { contentOf, type Situation } from './counterpart.ts';

type Nodes = readonly NodeId[];
type Partition = ChoiceOf<'partition'>;

/** Both runs just before the choice. */
export interface Casting {
  readonly from: Situation;
  readonly to: Situation;
  readonly cast: Cast;
  /** Lets a follower stand in for the leader, or the reverse, if there is no better match. */
  readonly ignoresLeader?: boolean;
}

export function recast(choice: Choice, casting: Casting): Choice | Miss {
  const { from, to, cast } = casting;
  if ('packet' in choice) return recastMessage(choice, casting);
  if (choice.type === 'server') return recastNewServer(choice, casting);
  const isolated = isolatedBy(choice, from);
  if (isolated !== undefined)
    return matchTargets([isolated], false, casting) ?? isolateNode(to.world, cast.partnerOf(isolated)!) ?? UNCHANGED;
  if (choice.type === 'partition') return recastPartition(choice, casting);
  const drawn = choice.type === 'cut' ? asPartition(choice.links, from) : null;
  if (drawn !== null) {
    const partition = recastPartition(drawn, casting);
    return 'kind' in partition ? partition : (addCuts(to.world, partition) ?? UNCHANGED);
  }
  if ('links' in choice && !('keepsCuts' in choice)) return recastLinks(choice, casting);
  const same = matchTargets(nodesOf(choice), isRepair(choice), casting) ?? withPartners(choice, cast);
  // A server that lacks the timer cannot stand in for one that was removed.
  if (choice.type === 'fire' && !('kind' in same) && !(choice.node in to.world.nodes))
    return refusal(to.scenario, to.world, same)?.kind === 'no-timer' ? { kind: 'no-part', node: choice.node } : same;
  return same;
}

const UNCHANGED: Miss = { kind: 'unchanged' };

/** A larger cluster may already have a server with the new one's name. Later steps find it through the cast. */
function recastNewServer({ node, to: place }: ChoiceOf<'server'>, casting: Casting): Choice {
  const { to, cast } = casting;
  const nodes = withCurrentNodes(to.scenario, to.world);
  matchTargets([place], true, casting);
  const neighbour =
    cast.partnerOf(place) ??
    (serversIn(casting.from.world, casting.from.scenario).includes(place) ? nodes.servers[0]! : place);
  return { type: 'server', node: nodes.servers.includes(node) ? freeServerName(nodes, node) : node, to: neighbour };
}

/** Gives each server among `nodes` a partner, or says why it has none. A repair does not care who leads. */
export function matchTargets(nodes: Nodes, isRepairing: boolean, casting: Casting): Miss | null {
  const { from, to, cast, ignoresLeader = isRepairing } = casting;
  const targets = nodes.filter((id) => serversIn(from.world, from.scenario).includes(id));
  cast.match(from, to, targets);
  const unmatched = targets.find((id) => {
    const partner = cast.partnerOf(id);
    if (partner === id && cast.keepsName(from, id, to)) return false;
    return partner === undefined || (!ignoresLeader && leads(from, id) !== leads(to, partner));
  });
  if (unmatched === undefined) return null;
  const hasLeader = serversIn(to.world, to.scenario).some((id) => leads(to, id));
  return leads(from, unmatched) && !hasLeader ? { kind: 'no-leader' } : { kind: 'no-part', node: unmatched };
}

/** An operator's command can name servers too. */
function withPartners(choice: Choice, cast: Cast): Choice {
  const rename = (id: NodeId): NodeId => cast.partnerOf(id) ?? id;
  const renamed = renameNodes(choice, rename);
  return renamed.type === 'request' ? { ...renamed, command: renameIn(renamed.command, rename) } : renamed;
}

function isRepair(choice: Choice): boolean {
  if (choice.type === 'slow' || choice.type === 'slowDisk') return choice.latency === null;
  return choice.type === 'lossy' ? choice.loss === null : CATEGORY[choice.type] === 'repair';
}

/** The server whose Isolate button would make this choice. */
export function isolatedBy(choice: Choice, { scenario, world }: Situation): NodeId | undefined {
  if (choice.type !== 'partition' && choice.type !== 'cut') return undefined;
  return serversIn(world, scenario).find((id) => {
    const isolation = isolateNode(world, id);
    return isolation !== null && print(isolation) === print(choice);
  });
}

/** The leader stays on its side, no side becomes empty, and the same side has the majority if the size allows that. */
function recastPartition(choice: Partition, { from, to, cast, ignoresLeader }: Casting): Partition | Miss {
  const sides = choice.groups.map((group) => membersAmong(from, group));
  const majority = sides.findIndex((side) => isMajority(from, side));
  const leaders = sides.flat().filter((id) => leads(from, id));
  const onePerSide = sides.flatMap((side) => side.find((id) => leads(from, id)) ?? side.slice(0, 1));
  const singles = sides.filter((side) => side.length === 1).flat();
  cast.match(from, to, [...leaders, ...singles], [...onePerSide, ...(sides[majority] ?? [])]);
  const partnersOf = (nodes: Nodes): NodeId[] =>
    nodes.flatMap((id) => (serversIn(from.world, from.scenario).includes(id) ? (cast.partnerOf(id) ?? []) : id));
  const lacksLeader = leaders.length > 0 && !partnersOf(leaders).some((id) => leads(to, id));
  if (lacksLeader && !ignoresLeader && !leaders.every((id) => cast.keepsName(from, id, to)))
    return { kind: 'no-leader' };

  const groups = choice.groups.map(partnersOf);
  const sizeOf = (group: Nodes): number => membersAmong(to, group).length;
  const matched = partnersOf(serversIn(from.world, from.scenario));
  const named = choice.groups.flat();
  const isBridge = (id: NodeId): boolean => !named.includes(id) && from.world.nodes[id]!.status === 'up';
  const closed = groups.filter((_, index) => !sides[index]!.some((id) => sideOf(from, id).some(isBridge)));
  // A server without a partner would connect the sides, so it joins one, unless the original left them connected too.
  for (const id of serversIn(to.world, to.scenario).filter((one) => !matched.includes(one))) {
    const reachable = closed.filter((group) => group.some((one) => sideOf(to, id).includes(one)));
    const [smallest] = reachable.toSorted((a, b) => sizeOf(a) - sizeOf(b));
    const { sites } = to.scenario;
    const ofSite = sites && reachable.find((group) => group.some((one) => sites.of[one] === sites.of[id]));
    (ofSite ?? reachable.find((group) => group === groups[majority]) ?? smallest)?.push(id);
  }
  const keepsSides = sides.every((side, index) => side.length === 0 || sizeOf(groups[index]!) > 0);
  if (!keepsSides) return { kind: 'no-split' };
  for (const link of linksBetween(choice.groups)) cast.links.delete(link);
  return { ...choice, groups: groups.filter((group) => group.length > 0) };
}

/** A line that is drawn across a network with other cuts is saved as a `cut` of several links. */
function asPartition(links: readonly LinkId[], { scenario, world }: Situation): Partition | null {
  const isApart = (a: NodeId, b: NodeId): boolean =>
    isCut(world.links, a, b) || (links.includes(linkId(a, b)) && links.includes(linkId(b, a)));
  const sides = groupsOf(serversIn(world, scenario), isApart);
  const sidesBefore = groupsOf(serversIn(world, scenario), (a, b) => isCut(world.links, a, b));
  if (links.length <= 2 || sides.length === sidesBefore.length) return null;
  const clients = Object.keys(world.nodes).filter((id) => !serversIn(world, scenario).includes(id));
  const reachesOnly = (client: NodeId, side: Nodes): boolean =>
    sides.every((other) => other.some((id) => !isApart(client, id)) === (other === side));
  const groups = sides.map((side) => [...side, ...clients.filter((id) => reachesOnly(id, side))]);
  const cutOff = clients.filter((client) => serversIn(world, scenario).every((id) => isApart(client, id)));
  return { type: 'partition', groups: cutOff.length === 0 ? groups : [...groups, cutOff] };
}

/** One end of a link: a single node, or a whole side if the choice treats all its servers alike. */
interface LinkEnd {
  readonly node: NodeId;
  readonly side: Nodes | null;
}

function recastLinks(choice: Extract<Choice, { links: unknown }>, casting: Casting): Choice | Miss {
  const { from, to, cast } = casting;
  const known = (link: LinkId): readonly LinkId[] | undefined => (isRepair(choice) ? cast.links.get(link) : undefined);
  const ends = new Map(choice.links.map((link) => [link, endsFor(link, choice.links, from)]));
  const singles = [...ends]
    .flatMap(([link, both]) => (known(link) === undefined ? both : []))
    .flatMap(({ node, side }) => (side === null ? [node] : []));
  const miss = matchTargets(singles, isRepair(choice), casting);
  if (miss !== null) return miss;
  const nodesAt = ({ node, side }: LinkEnd): Nodes => {
    if (side === null) return [cast.partnerOf(node) ?? node];
    const partners = side.flatMap((id) => cast.partnerOf(id) ?? []);
    // The side's further servers go with its last one.
    const further = node === side.at(-1) && partners.length > 0 ? sideOf(to, partners[0]!) : [];
    const own = cast.partnerOf(node);
    return [...(own === undefined ? [] : [own]), ...further.filter((id) => !partners.includes(id))];
  };
  const links = [...ends].flatMap(([link, [sender, receiver]]) => {
    const standIns =
      known(link) ?? nodesAt(sender).flatMap((a) => nodesAt(receiver).flatMap((b) => (a === b ? [] : [linkId(a, b)])));
    cast.links.set(link, standIns);
    return standIns;
  });
  return links.length === 0 ? UNCHANGED : { ...choice, links: [...new Set(links)] };
}

function endsFor(link: LinkId, links: readonly LinkId[], at: Situation): readonly [LinkEnd, LinkEnd] {
  const [sender, receiver] = endsOf(link);
  const endAt = (node: NodeId, peer: NodeId, linkOf: (id: NodeId) => LinkId): LinkEnd => {
    const whole = sideOf(at, node);
    const side = whole.filter((id) => id !== peer);
    const isAcross = side.length === whole.length;
    const isCovered = side.every((id) => links.includes(linkOf(id))) && (side.length > 1 || isAcross);
    return { node, side: isCovered && serversIn(at.world, at.scenario).includes(node) ? side : null };
  };
  return [endAt(sender, receiver, (id) => linkId(id, receiver)), endAt(receiver, sender, (id) => linkId(sender, id))];
}

/** Finds a message with the same content, between servers that have the same roles. */
function recastMessage(choice: Extract<Choice, { packet: unknown }>, { from, to, cast }: Casting): Choice | Miss {
  const packet = from.world.packets.find(({ id }) => id === choice.packet);
  if (packet === undefined) return { kind: 'no-message' };
  cast.match(from, to, [packet.from, packet.to]);
  const hasRoleOf = (id: NodeId, other: NodeId): boolean =>
    serversIn(from.world, from.scenario).includes(id) && serversIn(to.world, to.scenario).includes(other)
      ? cast.fits(from, id, to, other) && leads(from, id) === leads(to, other)
      : id === other;
  const partnersIn = (other: Packet): number =>
    Number(cast.partnerOf(packet.from) === other.from) + Number(cast.partnerOf(packet.to) === other.to);
  const [best] = to.world.packets
    .filter((other) => contentOf(to, other) === contentOf(from, packet))
    .filter((other) => hasRoleOf(packet.from, other.from) && hasRoleOf(packet.to, other.to))
    .toSorted((a, b) => partnersIn(b) - partnersIn(a));
  return best === undefined ? { kind: 'no-message' } : { ...choice, packet: best.id };
}
