/** Moves a scenario to other servers and sites. */
import { withSiteSetting } from '#app/share/sites.ts';
import type { Layout } from '#app/share/steps.ts';
import { isName } from '#model/name-syntax.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import { LOCAL_LATENCY, pairsOfSites, roundTripBetween } from '#model/sites.ts';
import { DEFAULT_NETWORK, type Planned, type Scenario } from '#model/trace.ts';
import { LIMITS, linkId } from '#model/world.ts';
import { foundersOf } from './founders.ts';
import { matchServers, moveLine, serversAt, siteNamesOf } from './layout-names.ts';
import { keepValidLines } from './resize.ts';
import { sparesOf, withSpares } from './spare-servers.ts';

export function layoutOf({ servers, clients, sites }: Layout): Layout {
  return { servers, clients, ...(sites && { sites }) };
}

/**
 * The settings, disks and plan follow the servers and sites that were renamed. The plan keeps all its lines, even those
 * that are no longer valid, so that the caller can say which they are.
 */
export function withLayout(plugin: ProtocolPlugin, before: Scenario, layout: Layout): Scenario {
  const { sites: _, stopped: down = [], leftOutFacts, ...scenario } = before;
  const names = matchServers(before, layout);
  const newName = (id: NodeId): NodeId | undefined => (layout.clients.includes(id) ? id : names.get(id));
  const disks = Object.entries(before.disks).flatMap(([id, disk]) =>
    newName(id) === undefined ? [] : [[newName(id)!, renameInDisk(disk, names)] as const],
  );
  const stopped = layout.servers.filter((id) => down.some((old) => names.get(old) === id));
  const factsOf = (id: NodeId) => leftOutFacts?.[before.servers.findIndex((old) => names.get(old) === id)] ?? [];
  const usualLatency = layout.sites === undefined ? DEFAULT_NETWORK.latency : LOCAL_LATENCY;
  const keepsLatency = (before.sites === undefined) === (layout.sites === undefined);
  return {
    ...scenario,
    ...layoutOf(layout),
    config: moveSettings(plugin, before, layout),
    network: keepsLatency ? before.network : { ...before.network, latency: usualLatency },
    plan: before.plan.map(([at, choice]): Planned => [at, moveLine(choice, before, layout)]),
    disks: Object.fromEntries(disks),
    ...(stopped.length > 0 && { stopped }),
    ...(leftOutFacts && { leftOutFacts: layout.servers.map(factsOf) }),
  };
}

/** A setting lists servers as `n1,n2`, `n1 n2` or `n1:a n2:b`. It keeps its separator, and loses removed servers. */
function moveSettings(plugin: ProtocolPlugin, before: Scenario, layout: Layout): Scenario['config'] {
  const { settings, siteSetting } = plugin.protocol;
  const names = matchServers(before, layout);
  const moveEntry = (entry: string): readonly string[] => {
    const id = entry.split(':')[0]!;
    if (!before.servers.includes(id)) return [entry];
    return names.has(id) ? [names.get(id)! + entry.slice(id.length)] : [];
  };
  const moved = Object.entries(before.config).flatMap(([key, value]) => {
    if (key === siteSetting && (before.sites ?? layout.sites)) return [[key, ''] as const];
    const entries = settings.some((one) => one.key === key && one.kind === 'text') ? String(value).split(/[\s,]+/) : [];
    const separator = String(value).includes(',') ? ',' : ' ';
    const text = entries.flatMap(moveEntry).join(separator);
    return [[key, text === entries.join(separator) ? value : text] as const];
  });
  return withSiteSetting([], plugin.protocol, Object.fromEntries(moved), layout, undefined);
}

/** A disk can name a server in a vote, in a list of members or in a ballot such as `2:n3`. */
function renameInDisk(disk: Plain, names: ReadonlyMap<NodeId, NodeId>): Plain {
  return JSON.parse(JSON.stringify(disk), (_, value: unknown) =>
    typeof value === 'string' ? value.replaceAll(/[^\s,:]+/g, (word) => names.get(word) ?? word) : value,
  ) as Plain;
}

/** These nodes in the order of their sites. A node that is new needs an entry in `added`, and a site without nodes goes. */
export function layoutWith(
  layout: Layout,
  { servers, clients }: Pick<Layout, 'servers' | 'clients'>,
  added: { readonly [node: NodeId]: string } = {},
): Layout {
  const { sites } = layout;
  if (sites === undefined) return { servers, clients };
  const order = siteNamesOf(layout);
  const siteOf = (id: NodeId): string => sites.of[id] ?? added[id] ?? order[0]!;
  const sorted = servers.toSorted((a, b) => order.indexOf(siteOf(a)) - order.indexOf(siteOf(b)));
  const clientsInOrder = [...Map.groupBy(clients, siteOf).values()].flat();
  const of = Object.fromEntries([...sorted, ...clientsInOrder].map((id) => [id, siteOf(id)]));
  const pairs = pairsOfSites([...new Set(Object.values(of))]);
  const roundTrips = Object.fromEntries(pairs.map(([a, b]) => [linkId(a, b), roundTripBetween(sites, a, b)]));
  return { servers: sorted, clients: clientsInOrder, sites: { of, roundTrips } };
}

/** The smallest site gains a server and the largest loses one, so that every site stays for as long as possible. */
export function resizeLayout(layout: Layout, size: number, spares: readonly NodeId[] = []): Layout {
  const membersAt = (site: string): readonly NodeId[] => serversAt(layout, site).filter((id) => !spares.includes(id));
  const count = layout.servers.length - spares.length;
  if (count === size) return layout;
  const sites = siteNamesOf(layout)
    .filter((site) => membersAt(site).length > 0)
    .toSorted((a, b) => membersAt(a).length - membersAt(b).length);
  const site = count < size ? sites[0]! : sites.at(-1)!;
  const last = membersAt(site).at(-1)!;
  const id = nextName(last, [...layout.servers, ...layout.clients, ...siteNamesOf(layout)]);
  const servers = count < size ? [...layout.servers, id] : layout.servers.filter((other) => other !== last);
  return resizeLayout(layoutWith(layout, { ...layout, servers }, { [id]: site }), size, spares);
}

/** Gives a scenario with sites `size` servers, as `foundersOf` counts them. Its spares stay, as far as `most` allows. */
export function withSizeInSites(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  size: number,
  most: number = LIMITS.servers,
): Scenario {
  const founders = foundersOf(plugin, scenario);
  const others = scenario.servers.filter((id) => !founders.includes(id)).slice(0, Math.max(0, most - size));
  const layout = resizeLayout(layoutWith(scenario, { ...scenario, servers: [...founders, ...others] }), size, others);
  const spares = layout.servers.filter((id) => sparesOf(plugin, scenario).includes(id));
  const moved = withSpares(plugin, withLayout(plugin, scenario, layout), spares);
  return { ...moved, plan: keepValidLines(plugin, moved, moved.plan) };
}

/** Counts up the last number in the name until it is free, or else adds a number. A name that gets too long starts again at n1. */
export function nextName(name: string, taken: readonly string[]): string {
  if (!taken.includes(name)) return name;
  const next = name.replace(/\d+(?=\D*$)/, (digits) => String(Number(digits) + 1).padStart(digits.length, '0'));
  const longer = next === name ? `${name}-2` : next;
  return nextName(isName(longer) ? longer : 'n1', taken);
}
