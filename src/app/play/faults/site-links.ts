/** The links between two sites, seen as one link. */
import { zoneName, type Choice } from '#model/choice.ts';
import type { LinkId } from '#model/ids.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import {
  latencyBetween,
  linksBetweenSites,
  membersOfSites,
  roundTripBetween,
  sitesIn,
  type Sites,
} from '#model/sites.ts';
import type { Scenario } from '#model/trace.ts';
import { endsOf, linkId, type Link, type Network, type World } from '#model/world.ts';

export interface SiteLink {
  readonly ends: readonly [string, string];
  /** The faults that all links in each direction share. */
  readonly there: Link;
  readonly back: Link;
  /** The round trip that the scenario gives. */
  readonly distance: Millis;
  /** The mean round trip now. It differs from the distance only if `isSlow`. */
  readonly roundTrip: Millis;
  /** The links have a latency of their own, or a raised latency of all links has outgrown the distance. */
  readonly isSlow: boolean;
  readonly hasFault: boolean;
}

const HEALTHY: Link = { cut: false, held: false, latency: null, loss: null };

/** The world must have sites. */
export function linkBetweenSites(scenario: Scenario, world: World, a: string, b: string): SiteLink {
  const sites = sitesIn(world.network)!;
  const ids = linksBetweenSites(coreOf(sites, serversIn(world, scenario)), a, b);
  const there = sharedFaults(world, ids);
  const back = sharedFaults(world, ids.map(reverse));
  const distance = roundTripBetween(sites, a, b);
  const meanIn = (network: Network, { latency }: Link): Millis => {
    const [min, max] = latency ?? latencyBetween(network, ...endsOf(ids[0]!));
    return (min + max) / 2;
  };
  const initial = { ...world.network, latency: scenario.network.latency };
  const isRaised = ids.length > 0 && meanIn(world.network, HEALTHY) > meanIn(initial, HEALTHY);
  const isSlow = isRaised || (there.latency ?? back.latency) !== null;
  return {
    ends: [a, b],
    there,
    back,
    distance,
    roundTrip: isSlow ? Math.round(meanIn(world.network, there) + meanIn(world.network, back)) : distance,
    isSlow,
    hasFault: isSlow || !isSame(there, HEALTHY) || !isSame(back, HEALTHY),
  };
}

/** Clients come and go with links of their own, so they count only in a site without servers. */
function coreOf(sites: Sites, servers: readonly NodeId[]): Sites {
  const withServers = new Set(servers.map((id) => sites.of[id]));
  const kept = Object.entries(sites.of).filter(([id, site]) => servers.includes(id) || !withServers.has(site));
  return { ...sites, of: Object.fromEntries(kept) };
}

function sharedFaults({ links }: World, ids: readonly LinkId[]): Link {
  const [first = HEALTHY, ...others] = ids.map((id) => links[id] ?? HEALTHY);
  const shared = <Field extends keyof Link>(field: Field): Link[Field] =>
    others.every((link) => String(link[field]) === String(first[field])) ? first[field] : HEALTHY[field];
  return { cut: shared('cut'), held: shared('held'), latency: shared('latency'), loss: shared('loss') };
}

const reverse = (id: LinkId): LinkId => linkId(endsOf(id)[1], endsOf(id)[0]);

const isSame = (a: Link, b: Link): boolean =>
  a.cut === b.cut && a.held === b.held && a.loss === b.loss && String(a.latency) === String(b.latency);

/** The faulty links of nodes that have just the faults of the link between their sites, in both directions. */
export function linksShownBy({ ends, there, back }: SiteLink, { network, links }: World): readonly LinkId[] {
  return linksBetweenSites(sitesIn(network)!, ...ends)
    .filter((id) => id in links || reverse(id) in links)
    .filter((id) => isSame(links[id] ?? HEALTHY, there) && isSame(links[reverse(id)] ?? HEALTHY, back))
    .flatMap((id) => [id, reverse(id)]);
}

/**
 * Names the sites instead of their nodes if a partition or a set of links concerns only whole sites. The step then keeps
 * its meaning in another layout.
 */
export function withWholeSites(network: Network, choice: Choice): Choice {
  const sites = sitesIn(network);
  if (sites === null) return choice;
  const siteOf = (id: string): string => sites.of[id]!;
  if ('groups' in choice) {
    const members = membersOfSites(sites);
    const isWhole = choice.groups.every((group) =>
      group.every((id) => members.get(siteOf(id))?.every((other) => group.includes(other))),
    );
    const groups = choice.groups.map((group) => [...new Set(group.map((id) => zoneName(siteOf(id))))]);
    return isWhole ? { ...choice, groups } : choice;
  }
  if (!('links' in choice)) return choice;
  const pairs = choice.links.map((id) => endsOf(id).map(siteOf) as [string, string]);
  const isWhole = pairs.every(
    ([a, b]) => a !== b && linksBetweenSites(sites, a, b).every((id) => choice.links.includes(id)),
  );
  const links = [...new Set(pairs.map(([a, b]) => linkId(zoneName(a), zoneName(b))))];
  return isWhole ? { ...choice, links } : choice;
}
