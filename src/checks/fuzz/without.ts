/** Removes a node from a scenario. Afterwards only commands can still mention it. */
import { completeSettings } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { choiceWithout } from '#model/choice-without.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import { pairsOfSites, roundTripBetween } from '#model/sites.ts';
import type { Scenario } from '#model/trace.ts';
import { linkId } from '#model/world.ts';

export function withoutNode(scenario: Scenario, gone: NodeId): Scenario {
  const { servers, clients, config, disks, plan } = scenario;
  const { [gone]: _, ...others } = disks;
  return {
    ...scenario,
    ...withoutPlace(scenario, gone),
    servers: servers.filter((id) => id !== gone),
    clients: clients.filter((id) => id !== gone),
    config: Object.fromEntries(Object.entries(config).map(([key, value]) => [key, unlisted(value, gone)])),
    disks: others,
    plan: [gone, ...emptiedSite(scenario, gone)].reduce(planWithout, plan),
  };
}

function planWithout(plan: Scenario['plan'], gone: NodeId): Scenario['plan'] {
  return plan.flatMap(([at, choice]) => {
    const left = choiceWithout(choice, gone);
    return left === null ? [] : [[at, left] as const];
  });
}

/** The plan's name for the node's site, if no other node is there. */
function emptiedSite({ sites }: Scenario, gone: NodeId): readonly NodeId[] {
  const neighbours = Object.values(sites?.of ?? {}).filter((site) => site === sites!.of[gone]);
  return neighbours.length === 1 ? [`zone:${neighbours[0]}`] : [];
}

function withoutPlace({ sites }: Scenario, gone: NodeId): Pick<Scenario, 'sites'> {
  if (sites === undefined) return {};
  const { [gone]: _, ...of } = sites.of;
  const pairs = pairsOfSites([...new Set(Object.values(of))]);
  const roundTrips = Object.fromEntries(pairs.map((pair) => [linkId(...pair), roundTripBetween(sites, ...pair)]));
  return { sites: { of, roundTrips } };
}

/** Removes the node from a setting that lists nodes, such as `n1,n2` or `n1:0 n2:120`. */
function unlisted(value: Plain, gone: NodeId): Plain {
  if (typeof value !== 'string') return value;
  const separator = value.includes(',') ? ',' : ' ';
  return value
    .split(separator)
    .filter((entry) => entry.split(':')[0] !== gone)
    .join(separator);
}

function derivedNodes({ protocol }: ProtocolPlugin, config: Scenario['config']): readonly NodeId[] {
  const { servers = [], clients = [] } = protocol.nodes?.(completeSettings(protocol, config)) ?? {};
  return [...servers, ...clients];
}

/** Leaves out the nodes that follow from the settings, because opening the run's link would bring them back. */
export function removableNodes(plugin: ProtocolPlugin, { config }: Scenario, nodes: readonly NodeId[]): NodeId[] {
  const derived = derivedNodes(plugin, config);
  return nodes.filter((id) => !derived.includes(id));
}

export function haveSameNodes(plugin: ProtocolPlugin, a: Scenario['config'], b: Scenario['config']): boolean {
  return derivedNodes(plugin, a).join() === derivedNodes(plugin, b).join();
}
