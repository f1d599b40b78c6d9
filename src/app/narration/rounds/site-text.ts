/** Tells faults in terms of sites, where they strike whole sites. */
import type { Choice } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import { sitesIn, withSiteLinks, withSiteNames } from '#model/sites.ts';
import { endsOf, linkId, type Moment, type World } from '#model/world.ts';
import type { Voice } from './voice.ts';

interface Event {
  readonly moment: Moment;
  readonly was: World;
}

interface SiteEvent<E> {
  readonly site: string;
  readonly type: 'crash' | 'restart';
  readonly events: readonly E[];
}

/** Finds the crashes of one round that take a whole site down, and the restarts that bring one back. */
export function findSiteEvents<E extends Event>({ scenario }: Voice, events: readonly E[]): readonly SiteEvent<E>[] {
  const { world } = events.at(-1)!.moment;
  const sites = sitesIn(world.network);
  if (sites === null) return [];
  const isDownIn = ({ nodes }: World, id: NodeId): boolean => (nodes[id]?.status ?? 'down') === 'down';
  return [...Map.groupBy(serversIn(world, scenario), (id) => sites.of[id]!)].flatMap(([site, servers]) => {
    const own = events.filter(({ moment }) => servers.includes(moment.node ?? ''));
    const crashes = own.filter(({ moment: { choice } }) => choice!.type === 'crash' && choice!.silent === true);
    const restarts = own.filter(({ moment }) => isPlainRestart(moment.choice!) && !isDownIn(world, moment.node!));
    if (crashes.length > 0 && servers.every((id) => isDownIn(world, id)))
      return [{ site, type: 'crash', events: crashes } as SiteEvent<E>];
    const wasDown = servers.every((id) => isDownIn(events[0]!.was, id));
    const isBack = servers.every((id) => !isDownIn(world, id) || world.nodes[id]!.boots === 0);
    // A single server's own sentence says more.
    return restarts.length > 1 && wasDown && isBack ? [{ site, type: 'restart', events: restarts }] : [];
  });
}

function isPlainRestart(choice: Choice): boolean {
  return choice.type === 'restart' && choice.disk === undefined && choice.cut === undefined;
}

/** A fault of the network names a site in place of all its nodes. */
export function inTermsOfSites({ scenario }: Voice, choice: Choice, world: World): Choice {
  const sites = sitesIn(world.network);
  if (sites === null) return choice;
  if ('links' in choice) return { ...choice, links: withSiteLinks(sites, choice.links) };
  if (choice.type !== 'partition') return choice;
  const involved = [...serversIn(world, scenario), ...choice.groups.flat()];
  const groups = choice.groups.map((group) => withSiteNames(sites, group, (id) => involved.includes(id)));
  return { ...choice, groups };
}

/** The stage shows round trips between sites, whereas a latency is one way, and only a minimum for a long link. */
export function tellLatencyAmongSites({ scenario, strings }: Voice, choice: Choice, usual: string): readonly string[] {
  if (scenario.sites === undefined) return [usual];
  if (choice.type === 'latency') return [strings.sites.leastLatency(choice.latency)];
  if (choice.type !== 'slow' || choice.latency === null) return [usual];
  const isTwoWay = choice.links.map(endsOf).every(([from, to]) => choice.links.includes(linkId(to, from)));
  return isTwoWay ? [usual, strings.sites.roundTrip(choice.latency)] : [usual];
}
