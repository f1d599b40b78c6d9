/** The size of a cluster as the user sees it. A scenario that lists its members also has spare servers, which do not count. */
import { renameNodes } from '#model/choice-nodes.ts';
import { renameIn } from '#model/name-syntax.ts';
import { isOwnCluster, type ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import { formerSettings } from '#model/preset-versions.ts';
import { renameScenario } from '#model/rename-scenario.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { foundersOf } from './founders.ts';
import { nextName, withSizeInSites } from './layout.ts';
import { actorsIn, regroup } from './regroup.ts';
import { resized } from './resize.ts';

interface SizeOptions {
  /** The number of servers, including the spare ones. */
  readonly total?: number;
  /** Settings that change at the same time. */
  readonly settings?: Scenario['config'];
}

/** The scenario with `size` members. By default, its spare servers follow them, as far as the limit allows. */
export function withClusterSize(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  size: number,
  options: SizeOptions = {},
): Scenario {
  if (scenario.sites !== undefined) return withSizeInSites(plugin, scenario, size, options.total);
  if (isOwnCluster(plugin, scenario)) return withOwnNamesKept(plugin, scenario, size, options);
  const config = formerSettings(plugin, scenario.config);
  if (config === scenario.config) return withMembers(plugin, scenario, size, options);
  if (size === foundersOf(plugin, scenario).length && options.total === undefined) return scenario;
  const former = withMembers(plugin, { ...scenario, config }, size, options);
  return { ...former, config: plugin.founders?.arrange?.({ ...former, plan: scenario.plan }) ?? former.config };
}

/** Resizes the scenario under the usual names. A new server is then named after the one before it. */
function withOwnNamesKept(plugin: ProtocolPlugin, scenario: Scenario, size: number, options: SizeOptions): Scenario {
  const founders = foundersOf(plugin, scenario);
  const spares = scenario.servers.filter((id) => !founders.includes(id));
  const usualNames = new Map(scenario.servers.map((id, index) => [id, `n${index + 1}`]));
  const sized = withClusterSize(plugin, renameScenario(scenario, usualNames), size, options);
  const taken = [...scenario.servers, ...scenario.clients];
  const names = new Map<NodeId, NodeId>();
  for (const [index, id] of sized.servers.entries()) {
    const own = index < size ? founders[index] : spares[index - size];
    names.set(id, own ?? nextName([...names.values()].at(-1)!, [...taken, ...names.values()]));
  }
  return renameScenario(sized, names);
}

/** Whether `withClusterSize` renames the servers in the plan itself. */
export function listsMembers(plugin: ProtocolPlugin, scenario: Scenario): boolean {
  return Boolean(plugin.founders?.listedIn({ ...scenario, config: formerSettings(plugin, scenario.config) }).length);
}

function withMembers(plugin: ProtocolPlugin, scenario: Scenario, size: number, options: SizeOptions): Scenario {
  const { config, disks } = scenario;
  if (!plugin.founders?.listedIn(scenario).length) return resized(plugin, scenario, size);
  const founders = foundersOf(plugin, scenario);
  const spares = scenario.servers.filter((id) => !founders.includes(id));
  const { total = Math.min(size + spares.length, LIMITS.servers) } = options;
  const servers = Array.from({ length: total }, (_, i) => `n${i + 1}`);
  const members = servers.slice(0, size);
  const settings = plugin.founders.resize({ ...config, ...options.settings }, servers, size);
  const names =
    plugin.founders.rename?.(scenario, { servers, config: settings }) ??
    new Map([
      ...founders.map((id, i) => [id, members[i]] as const),
      ...spares.map((id, i) => [id, servers[size + i]] as const),
    ]);
  const hasCommonDisk = new Set(founders.map((id) => JSON.stringify(disks[id]))).size === 1;
  const given = members.flatMap((id, i): [NodeId, Plain][] => {
    const disk = disks[founders[hasCommonDisk ? 0 : i] ?? ''];
    return disk === undefined ? [] : [[id, disk]];
  });
  const original = { plan: scenario.plan, servers: founders };
  const cluster = {
    servers: members,
    added: members.slice(founders.length),
    actors: actorsIn(original).flatMap((id) => names.get(id) ?? []),
  };
  const changed: Scenario = {
    ...scenario,
    config: settings,
    plan: scenario.plan.flatMap((line, index) =>
      renameLine(line, names).flatMap((one) => regroup(original, index, one, cluster)),
    ),
    disks: Object.fromEntries(given),
  };
  return resized(plugin, changed, servers.length);
}

/** Leaves out a line that names a server without a new name. A partition only loses that server, and must be regrouped. */
function renameLine([at, choice]: Planned, names: ReadonlyMap<NodeId, NodeId | undefined>): readonly Planned[] {
  if (choice.type === 'partition') {
    const groups = choice.groups.map((group) => group.flatMap((id) => (names.has(id) ? (names.get(id) ?? []) : id)));
    return [[at, { ...choice, groups }]];
  }
  let isKept = true;
  const rename = (id: NodeId): NodeId => {
    isKept &&= !names.has(id) || names.get(id) !== undefined;
    return names.get(id) ?? id;
  };
  const named = renameNodes(choice, rename);
  const line = named.type === 'request' ? { ...named, command: renameIn(named.command, rename) } : named;
  return isKept ? [[at, line]] : [];
}
