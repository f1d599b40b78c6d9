/** Keeps the names and sites of the run on screen in a new scenario, whose dialog asks only how many nodes it has. */
import type { ScenarioParts } from '#app/share/scenario.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';
import { layoutWith, nextName, resizeLayout, withLayout } from './layout.ts';

interface Counts {
  readonly servers: number;
  readonly clients: number;
}

/** Moves a scenario, which may be another protocol's, to the servers of one with sites. */
export function onServersOf(plugin: ProtocolPlugin, base: Scenario, source: Scenario, keepsSites: boolean): Scenario {
  const { servers, clients, sites } = source;
  if (sites === undefined || (base === source && keepsSites)) return base;
  // Assembling it then says that the subject takes no sites.
  if (keepsSites && !plugin.protocol.takesSites) return { ...base, sites };
  if (plugin.protocol.nodes !== undefined) return base;
  const moved = withLayout(plugin, base, keepsSites ? source : { servers, clients });
  return keepsSites ? { ...moved, network: source.network } : moved;
}

/** The nodes and settings for `assemble`. A count that is not valid is passed on, so that it is reported. */
export function keptNodes(
  { protocol }: ProtocolPlugin,
  base: Scenario,
  counts: Counts,
  settings: Scenario['config'],
): ScenarioParts {
  const { servers, clients, sites } = base;
  const isWithin = (count: number, least: number, most: number): boolean =>
    Number.isInteger(count) && count >= least && count <= most;
  const isValid = isWithin(counts.servers, 1, LIMITS.servers) && isWithin(counts.clients, 0, LIMITS.clients);
  if (sites === undefined || !isValid || !protocol.takesSites)
    return {
      servers: counts.servers === servers.length ? servers : counts.servers,
      clients: counts.clients === clients.length ? clients : counts.clients,
      sites: isValid ? sites : undefined,
      settings,
    };
  const sized = resizeLayout(base, counts.servers);
  const names = clients.slice(0, counts.clients);
  while (names.length < counts.clients) names.push(nextName('c1', [...sized.servers, ...names]));
  // `assemble` lists the sites again, unless the user has changed that setting.
  const isImplied = (key: string): boolean => key === protocol.siteSetting && settings[key] === base.config[key];
  return {
    ...layoutWith(sized, { servers: sized.servers, clients: names }),
    settings: Object.fromEntries(Object.entries(settings).filter(([key]) => !isImplied(key))),
  };
}
