/** The cluster that another size, rule or setting gives the run on screen. The page's controls and *Compare with* share it. */
import { placedSteps } from '#app/play/repeat/clicks.ts';
import type { Edited } from '#app/play/repeat/edit-steps.ts';
import { findUnfitSetting, fitCluster, fittedOf, inLayoutOf, type Fitted } from '#app/play/repeat/resize-scenario.ts';
import { derivedNodes, foundersOf } from '#app/play/start/founders.ts';
import { layoutOf } from '#app/play/start/layout.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import type { Cluster, Layout } from '#app/share/steps.ts';
import type { LabState } from '#app/state.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import { withUncorrected } from '#model/corrections.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Sentence } from '#model/sentence.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { Translated } from './other-protocol.ts';

type Config = Scenario['config'];

export interface Options extends Partial<Pick<Scenario, 'off' | 'config'>> {
  readonly size?: number;
  /** Other names or sites. `config` must then have all the settings, with those names. */
  readonly layout?: Layout;
  /** The setting that the user has entered. It counts as changed even if `config` already had that value. */
  readonly entered?: string;
}

/** `leftOut` has the lines of the plan that this change has made impossible. */
export type Changed = Edited & Translated;

/** Every cluster is built from the start, so whatever an earlier change had to leave out comes back. */
export async function setupAfter(
  { branch, original }: Pick<LabState, 'branch' | 'original'>,
  options: Options,
): Promise<Changed | Sentence> {
  const { plugin, scenario, steps } = branch;
  const isOwnStart = steps?.start === undefined && steps?.list.every(({ made }) => !made.cluster) !== false;
  const guessed = isOwnStart ? await guessStart(plugin, original.scenario, scenario) : null;
  const before = guessed ?? fittedOf(branch);
  const after = await fitCluster(plugin, before.start, clusterAfter(before, options));
  if (!('scenario' in after)) return after;
  const { entered } = options;
  const unfit = entered === undefined ? null : findUnfitSetting(plugin, after.scenario, [entered]);
  if (unfit !== null) return unfit;
  const isNew = (line: number): boolean => !before.plan.some((one) => one.line === line && one.miss);
  return {
    ...after,
    wanted: placedSteps(branch).map(({ made, at }) => ({
      made: guessed ? { ...made, cluster: guessed.cluster } : made,
      at,
    })),
    leftOut: after.plan.flatMap(({ line, miss }) =>
      miss && isNew(line) ? [printPlan([after.start.plan[line]!])] : [],
    ),
  };
}

function clusterAfter(before: Fitted, options: Options): Cluster {
  const { plugin, start } = before;
  const { layout = before.cluster.layout, off = before.scenario.off } = options;
  const isOwnLayout = layout === undefined || findDifference(plugin.protocol, start, withNodes(start, layout)) === null;
  const placed = isOwnLayout ? {} : { layout };
  const base = inLayoutOf(plugin, start, placed);
  // A new layout says how many servers there are, and so replaces the earlier size.
  const from = options.layout === undefined ? before : { ...before, scenario: base, cluster: {} };
  return { ...placed, ...changesAfter({ ...from, start: base }, { ...options, off }) };
}

function withNodes({ sites: _, ...scenario }: Scenario, layout: Layout): Scenario {
  return { ...scenario, ...layoutOf(layout) };
}

function changesAfter({ plugin, start, scenario, cluster }: Fitted, options: Options): Cluster {
  const { config = scenario.config, off = scenario.off, entered } = options;
  const changes = changedSettings(plugin, scenario.config, config, entered);
  const size = options.size ?? plugin.founders?.serversFor?.(scenario, changes);
  const isAfterSize = size === undefined && cluster.size !== undefined;
  const early = isAfterSize ? cluster.settings : { ...cluster.settings, ...cluster.overrides, ...changes };
  const settings = changedSettings(plugin, start.config, { ...start.config, ...early });
  const hasOwnSize =
    (size ?? cluster.size) === foundersOf(plugin, { ...start, config: { ...start.config, ...settings } }).length &&
    plugin.founders?.serversFor?.(start, settings) === undefined;
  const overrides = isAfterSize ? { ...cluster.overrides, ...changes } : {};
  return {
    ...(!hasOwnSize && (size ?? cluster.size) !== undefined && { size: size ?? cluster.size }),
    ...(Object.keys(settings).length > 0 && { settings }),
    ...(Object.keys(overrides).length > 0 && { overrides }),
    ...(off.toSorted().join() !== start.off.toSorted().join() && { off }),
  };
}

function changedSettings({ protocol }: ProtocolPlugin, before: Config, after: Config, entered?: string): Config {
  const old = completeSettings(protocol, before);
  const values = Object.entries(completeSettings(protocol, after));
  return Object.fromEntries(values.filter(([key, value]) => value !== old[key] || key === entered));
}

/** A link before format 16 has no start, but names its story. That is the start if some cluster turns it into the run's scenario. */
async function guessStart(plugin: ProtocolPlugin, story: Scenario, scenario: Scenario): Promise<Fitted | null> {
  const [storySize, size] = [story, scenario].map((one) => foundersOf(plugin, one).length);
  if (storySize === size || story.protocol !== scenario.protocol || scenario.sites) return null;
  const start = withUncorrected(story, scenario.uncorrected);
  const sized = await fitCluster(plugin, start, derivedNodes(plugin, start.config).includes('servers') ? {} : { size });
  if (!('scenario' in sized)) return null;
  const fitted = await fitCluster(plugin, start, clusterAfter(sized, scenario));
  return 'scenario' in fitted && findDifference(plugin.protocol, fitted.scenario, scenario) === null ? fitted : null;
}
