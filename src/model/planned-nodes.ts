/** The clients and servers that a plan will add. */
import { zoneIn, type ChoiceOf } from './choice.ts';
import { freeClientNames, isClientName } from './clients.ts';
import type { Protocol } from './protocol.ts';
import type { Scenario } from './trace.ts';
import { LIMITS } from './world.ts';
import { isPlacement } from './servers.ts';

/** The scenario with the nodes that a plan adds, against which the names in that plan can be checked. */
export function withPlannedNodes(protocol: Protocol, scenario: Scenario, plan = scenario.plan): Scenario {
  let result = scenario;
  for (const [, choice] of plan) {
    if (!isPlacement(choice)) continue;
    const { servers, clients } = result;
    const { node } = choice;
    const isFree = !isClientName(node) && !servers.includes(node) && !clients.includes(node);
    if (choice.type === 'client' && protocol.addsClients && freeClientNames(result).includes(node))
      result = { ...result, clients: [...clients, node] };
    else if (choice.type === 'server' && protocol.withEnv !== undefined && isFree && servers.length < LIMITS.servers)
      result = withPlannedServer(result, choice);
  }
  return result;
}

/** A server that is placed at a role, such as `leader`, has no site until its line runs. */
function withPlannedServer(scenario: Scenario, { node, to }: ChoiceOf<'server'>): Scenario {
  const { servers, sites } = scenario;
  const site = sites?.of[to] ?? Object.values(sites?.of ?? {}).find((name) => name === (zoneIn(to) ?? to));
  const placed = sites && site !== undefined && { sites: { ...sites, of: { ...sites.of, [node]: site } } };
  return { ...scenario, servers: [...servers, node], ...placed };
}
