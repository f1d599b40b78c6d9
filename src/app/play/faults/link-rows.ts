/** The rows of the Network drawer's table of latency and loss. */
import { rosterOf } from '#app/plugins/plugin-view.ts';
import { groupBySite, groupLinks, type LinkGroup } from '#app/run/link-groups.ts';
import type { Choice } from '#model/choice.ts';
import type { LinkId } from '#model/ids.ts';
import type { Millis } from '#model/protocol.ts';
import { roundTripBetween, sitesIn, usualLatency } from '#model/sites.ts';
import { endsOf, linkId, type Network, type World } from '#model/world.ts';
import { groupsWith, withoutOtherServers, type Field, type Latency, type Setup } from './link-settings.ts';

const FIELDS: readonly Field[] = ['latency', 'loss'];

export interface LinkRow extends Pick<Network, Field> {
  readonly key: string;
  readonly group: LinkGroup;
  /** The values that this row sets. It inherits the others from the network or from a wider row. */
  readonly own: readonly Field[];
  /** The values in which its links differ from each other. */
  readonly mixed: readonly Field[];
  readonly restore: readonly Choice[];
  /** The latency of its links when none has a setting. It includes the distances between sites. */
  readonly inherited: Latency;
  /** Only the row of a pair of sites has one. */
  readonly roundTrip: Millis | undefined;
}

/**
 * One row per pair of sites, and then one per group of links with a setting. The links in `added` get a row even if they
 * have none yet.
 */
export function linkRowsOf(setup: Setup, world: World, added: readonly LinkId[] = []): readonly LinkRow[] {
  const set = { latency: groupsWith(setup, world, 'latency'), loss: groupsWith(setup, world, 'loss') };
  const existing = added.filter((link) => endsOf(link).every((node) => node in world.nodes));
  const pairs = pairsIn(world);
  const others = [...groupLinks(rosterOf(setup, world), existing), ...set.latency, ...set.loss]
    .filter((group) => !pairs.some((pair) => keyOf(pair.group) === keyOf(group)))
    .toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))
    .map((group) => ({ group, roundTrip: undefined }));
  const byKey = new Map([...pairs, ...others].map((row) => [keyOf(row.group), row]));
  return Array.from(byKey, ([key, { group, roundTrip }]): LinkRow => {
    const own = FIELDS.filter((field) => set[field].some((other) => keyOf(other) === key));
    const restore = own.map((field): Choice => {
      const links = group.kind === 'server' ? withoutOtherServers(group.links, group.node, set[field]) : group.links;
      return field === 'latency' ? { type: 'slow', links, latency: null } : { type: 'lossy', links, loss: null };
    });
    const inherited = inheritedLatency(world.network, group);
    const usual = { latency: inherited, loss: world.network.loss };
    const mixed = FIELDS.filter((field) => commonValue(world, group, field, usual) === null);
    // If the links differ, the row shows the network's value, and other rows show the exceptions.
    const latency = commonValue(world, group, 'latency', usual) ?? inherited;
    const loss = commonValue(world, group, 'loss', usual) ?? usual.loss;
    return { key, group, own, mixed, restore, inherited, roundTrip, latency, loss };
  });
}

const keyOf = ({ links }: LinkGroup): string => links.toSorted().join();

function pairsIn({ network, nodes }: World): readonly Pick<LinkRow, 'group' | 'roundTrip'>[] {
  const sites = sitesIn(network);
  if (sites === null) return [];
  const all = Object.keys(nodes).flatMap((from) => Object.keys(nodes).map((to) => linkId(from, to)));
  return groupBySite(sites, all).map((group) => {
    const [from, to] = endsOf(group.links[0]!);
    return { group, roundTrip: roundTripBetween(sites, sites.of[from]!, sites.of[to]!) };
  });
}

function inheritedLatency(network: Network, { links }: LinkGroup): Latency {
  const bounds = links.flatMap((link) => usualLatency(network, ...endsOf(link)));
  return [Math.min(...bounds), Math.max(...bounds)];
}

function commonValue<F extends Field>(
  { links }: World,
  group: LinkGroup,
  field: F,
  usual: Pick<Network, Field>,
): Network[F] | null {
  const values = group.links.map((link) => (links[link]?.[field] ?? usual[field]) as Network[F]);
  return new Set(values.map(String)).size === 1 ? values[0]! : null;
}
