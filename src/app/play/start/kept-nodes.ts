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
  plugin: ProtocolPlugin,
  base: Scenario,
  counts: Counts,
  settings: Scenario['config'],
): ScenarioParts {
  const { protocol } = plugin;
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
  const layout = layoutWith(sized, { servers: sized.servers, clients: names });
  const { config } = withLayout(plugin, { ...base, config: settings }, layout);
  // If the user has changed the setting that lists the sites, `assemble` says that they decide it.
  const entered = Object.entries(settings).filter(
    ([key, value]) => key === protocol.siteSetting && value !== base.config[key],
  );
  return { ...layout, settings: { ...config, ...Object.fromEntries(entered) } };
}
