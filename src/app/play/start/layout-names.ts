/** Finds what the names of one layout's sites and servers mean in another. */
import type { Layout } from '#app/share/steps.ts';
import { canonical } from '#base/fingerprint.ts';
import { nodesOf, renameNodes } from '#model/choice-nodes.ts';
import { zoneIn, type Choice, type ChoiceOf } from '#model/choice.ts';
import { renameIn } from '#model/name-syntax.ts';
import type { NodeId } from '#model/protocol.ts';
import { membersOfSites } from '#model/sites.ts';
import { endsOf, linkId } from '#model/world.ts';
import { removeNodes } from './other-nodes.ts';

type Nodes = readonly NodeId[];
type Names = Map<string, string>;

const zoneOf = (site: string): NodeId => `zone:${site}`;
const nodesIn = ({ servers, clients }: Layout): Nodes => [...servers, ...clients];

export function siteNamesOf({ sites }: Pick<Layout, 'sites'>): readonly string[] {
  return [...new Set(Object.values(sites?.of ?? {}))];
}

export function serversAt({ servers, sites }: Layout, site: string | undefined): Nodes {
  return servers.filter((id) => sites?.of[id] === site);
}

/** Whether a site or a server's name can mean something else. A cluster without sites that only grows or shrinks does not count. */
export function hasOtherLayout(from: Layout, to: Layout): boolean {
  if (from.sites ?? to.sites) return canonical(from.sites?.of ?? {}) !== canonical(to.sites?.of ?? {});
  return [...matchServers(from, to)].some(([one, other]) => one !== other);
}

/** Gives each name that has no partner yet the first free one that `fits`. */
function pairUp(names: Names, from: Nodes, to: Nodes, fits: (one: string, other: string) => boolean): void {
  for (const one of from.filter((name) => !names.has(name))) {
    const taken = [...names.values()];
    const partner = to.find((other) => !taken.includes(other) && fits(one, other));
    if (partner !== undefined) names.set(one, partner);
  }
}

/** A site is recognised by its name, then by its servers, and then by its position. */
export function matchSites(from: Layout, to: Layout): ReadonlyMap<string, string> {
  const sites: Names = new Map();
  const sharesServer = (one: string, other: string): boolean =>
    serversAt(from, one).some((id) => to.sites?.of[id] === other);
  for (const fits of [Object.is, sharesServer, () => true]) pairUp(sites, siteNamesOf(from), siteNamesOf(to), fits);
  return sites;
}

/** A server is recognised by its name, and then by its position in its site. One that was removed has no entry. */
export function matchServers(from: Layout, to: Layout): ReadonlyMap<NodeId, NodeId> {
  const sites = matchSites(from, to);
  const servers: Names = new Map();
  const isInSameSite = (one: NodeId, other: NodeId): boolean =>
    !from.sites || !to.sites || sites.get(from.sites.of[one]!) === to.sites.of[other];
  for (const fits of [Object.is, isInSameSite]) pairUp(servers, from.servers, to.servers, fits);
  return servers;
}

/** A name that has no counterpart stays, so that the line is refused. */
export function moveLine(line: Choice, from: Layout, to: Layout): Choice {
  const choice = to.sites === undefined ? withoutSiteNames(line, from) : line;
  const sites = [...matchSites(from, to)].map(([one, other]) => [zoneOf(one), zoneOf(other)] as const);
  const names = new Map([...matchServers(from, to), ...sites]);
  const rename = (id: NodeId): NodeId => names.get(id) ?? id;
  const removed = [
    ...[...from.servers, ...siteNamesOf(from).map(zoneOf)].filter((id) => !names.has(id)),
    ...from.clients.filter((id) => !to.clients.includes(id)),
  ];
  const moved = renameNodes('packet' in choice ? choice : removeNodes(choice, removed), rename);
  if (moved.type === 'request') return { ...moved, command: renameIn(moved.command, rename) };
  const isWholeSplit = moved.type === 'partition' && unnamedIn(choice, from).length === 0;
  return isWholeSplit ? withAllNodes(moved, to) : moved;
}

function membersFor({ sites }: Layout, name: NodeId): Nodes {
  return (sites && membersOfSites(sites).get(zoneIn(name) ?? '')) ?? [name];
}

function unnamedIn(choice: Choice, layout: Layout): Nodes {
  const named = nodesOf(choice).flatMap((name) => membersFor(layout, name));
  return nodesIn(layout).filter((id) => !named.includes(id));
}

/** A new node would connect the sides, so it joins its site's side. Otherwise it joins the rest, or the largest side. */
function withAllNodes(split: ChoiceOf<'partition'>, layout: Layout): Choice {
  const groups = split.groups.map((group) => [...group]);
  const sizeOf = (group: Nodes): number => group.flatMap((name) => membersFor(layout, name)).length;
  const rest = split.keepsCuts && groups[0]!.length === 1 ? groups.at(-1)! : undefined;
  for (const id of unnamedIn(split, layout)) {
    const site = layout.sites?.of[id];
    const bySize = groups.toSorted((a, b) => sizeOf(b) - sizeOf(a));
    const ofSite = bySize.find((group) => site !== undefined && group.some((one) => layout.sites!.of[one] === site));
    (rest ?? ofSite ?? bySize[0]!).push(id);
  }
  return { ...split, groups };
}

/** Replaces each site by its nodes. Only its servers take an action such as a crash. */
function withoutSiteNames(choice: Choice, layout: Layout): Choice {
  const expand = (name: NodeId): Nodes => membersFor(layout, name);
  if ('groups' in choice) {
    const all = choice.groups.map((group) => group.flatMap(expand));
    const groups = all.map((group, index) => group.filter((id) => !all.slice(0, index).flat().includes(id)));
    return nodesOf(choice).every((name) => expand(name)[0] === name) ? choice : { ...choice, groups };
  }
  if ('links' in choice) {
    const links = choice.links.flatMap((link) => {
      const [senders, receivers] = endsOf(link).map(expand);
      return senders!.flatMap((from) => ('keepsCuts' in choice ? [from] : receivers!).map((to) => linkId(from, to)));
    });
    return { ...choice, links };
  }
  return renameNodes(choice, (name) => {
    const servers = expand(name).filter((id) => layout.servers.includes(id));
    return (choice.type === 'client' || choice.type === 'server' ? servers[0] : servers.join()) || name;
  });
}

/** A partition that follows the borders of sites, with their names in place of their nodes. Null for any other choice. */
export function asSplitOfSites(choice: Choice, layout: Layout): ChoiceOf<'partition'> | null {
  const { sites } = layout;
  if (choice.type !== 'partition' || sites === undefined) return null;
  const groups = choice.groups.map((group) => [...new Set(group.flatMap((id) => sites.of[id] ?? []))].map(zoneOf));
  const all = groups.flat();
  const isWhole = groups.every(({ length }) => length > 0) && new Set(all).size === all.length;
  return isWhole && unnamedIn(choice, layout).length === 0 ? { ...choice, groups } : null;
}
