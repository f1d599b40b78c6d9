/** Gives a scenario's nodes other names. */
import { renameNodes } from './choice-nodes.ts';
import type { Choice } from './choice.ts';
import { renameIn } from './name-syntax.ts';
import type { NodeId, Plain } from './protocol.ts';
import type { Scenario } from './trace.ts';

/** Commands, timers, settings and disks name nodes within their own texts, where whole words are replaced. */
export function renameScenario(scenario: Scenario, names: ReadonlyMap<NodeId, NodeId>): Scenario {
  const rename = (id: NodeId): NodeId => names.get(id) ?? id;
  const renameValue = (value: Plain): Plain => {
    if (typeof value === 'string') return renameIn(value, rename);
    if (typeof value !== 'object' || value === null) return value;
    return Array.isArray(value) ? value.map(renameValue) : renameFields(value as Scenario['disks']);
  };
  const renameFields = (fields: Scenario['disks']): Scenario['disks'] =>
    Object.fromEntries(Object.entries(fields).map(([key, value]) => [rename(key), renameValue(value)]));
  const renameChoice = (choice: Choice): Choice => {
    const named = renameNodes(choice, rename);
    if (named.type === 'request') return { ...named, command: renameIn(named.command, rename) };
    return named.type === 'fire' ? { ...named, timer: renameIn(named.timer, rename) } : named;
  };
  const { servers, clients, stopped, sites, config, disks, plan } = scenario;
  return {
    ...scenario,
    servers: servers.map(rename),
    clients: clients.map(rename),
    ...(stopped && { stopped: stopped.map(rename) }),
    ...(sites && {
      sites: { ...sites, of: Object.fromEntries(Object.entries(sites.of).map(([id, site]) => [rename(id), site])) },
    }),
    config: Object.fromEntries(Object.entries(config).map(([key, value]) => [key, renameValue(value)])),
    disks: renameFields(disks),
    plan: plan.map(([at, choice]) => [at, renameChoice(choice)]),
  };
}
