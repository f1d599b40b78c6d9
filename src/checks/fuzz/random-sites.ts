/** Spreads a random test's cluster over sites, and adds faults of whole sites. */
import { Rng } from '#base/rng.ts';
import { CATEGORY } from '#model/choice.ts';
import type { NodeId, Protocol } from '#model/protocol.ts';
import type { RandomTest } from '#model/random-test.ts';
import { listSites, MOST_SITES, pairsOfSites } from '#model/sites.ts';
import { DEFAULT_NETWORK, type Planned } from '#model/trace.ts';
import { linkId } from '#model/world.ts';
import type { Fault } from './variation.ts';

const SITE_NAMES = ['Frankfurt', 'Dublin', 'us-east-1', 'ap-south', 'dc.5'];

export function inRandomSites({ siteSetting }: Protocol, test: RandomTest, seed: number): RandomTest {
  const rng = new Rng(seed * 7919 + 37);
  const { servers, clients, network, config, plan } = test.scenario;
  const names = SITE_NAMES.slice(0, Math.min(servers.length, 2 + rng.below(MOST_SITES - 1)));
  const of = Object.fromEntries([...spread(rng, servers, names), ...spread(rng, clients, names)]);
  // The audit expects a cluster that works. It repairs a slow network, but cannot shorten a distance.
  const longest = Math.max(1, Math.floor(1.9 * Math.min(network.latency[1], DEFAULT_NETWORK.latency[1])));
  const roundTrips = Object.fromEntries(pairsOfSites(names).map((pair) => [linkId(...pair), 1 + rng.below(longest)]));
  const calm = plan.findLast(([, { type }]) => CATEGORY[type] === 'fault')?.[0] ?? Math.floor(test.until / 2);
  const faults = Array.from({ length: test.isExact ? 0 : rng.below(4) }, (): readonly Planned[] => {
    const [begins, ends] = rng.pick(faultsOfSites(rng, names));
    const at = rng.below(calm + 1);
    return [
      [at, begins],
      [at + rng.below(calm - at + 1), ends!],
    ];
  });
  return {
    ...test,
    scenario: {
      ...test.scenario,
      sites: { of, roundTrips },
      network: { ...network, latency: rng.once(2) ? network.latency : [1, Math.min(2, network.latency[1] || 1)] },
      config: siteSetting === undefined ? config : { ...config, [siteSetting]: listSites(servers, { of }) },
      plan: [...plan, ...faults.flat()].toSorted(([a], [b]) => a - b),
    },
  };
}

/** The nodes of a site come one after another, as in a link. Each site gets a node if there are enough. */
function spread(rng: Rng, nodes: readonly NodeId[], names: readonly string[]): readonly (readonly [NodeId, string])[] {
  const homes = nodes.map((_, index) =>
    nodes.length >= names.length && index < names.length ? index : rng.below(names.length),
  );
  return homes.toSorted((a, b) => a - b).map((home, index) => [nodes[index]!, names[home]!]);
}

function faultsOfSites(rng: Rng, names: readonly string[]): readonly Fault[] {
  const zones = names.map((name) => `zone:${name}`);
  const node = rng.pick(zones);
  const outage: Fault = [
    { type: 'crash', node },
    { type: 'restart', node },
  ];
  const others = zones.filter((zone) => zone !== node);
  if (others.length === 0) return [outage];
  const linksTo = (ends: readonly string[]) => ends.flatMap((end) => [linkId(node, end), linkId(end, node)]);
  const cuts = [linksTo(others), linksTo([rng.pick(others)])].map((links): Fault => [
    { type: 'cut', links },
    { type: 'mend', links },
  ]);
  return [outage, outage, ...cuts];
}
