/** Builds the scenario of a start in another cluster. The page, the commands and the library all do that with `resize`. */
import { listsMembers, withClusterSize } from '#app/play/start/cluster-size.ts';
import { foundersOf } from '#app/play/start/founders.ts';
import { emptyDiskOf } from '#app/play/start/larger.ts';
import { matchServers } from '#app/play/start/layout-names.ts';
import { withLayout } from '#app/play/start/layout.ts';
import { keepValidLines } from '#app/play/start/resize.ts';
import { settingsInUse } from '#app/play/start/settings-in-use.ts';
import { startStrings } from '#app/play/start/strings/en.ts';
import { startWarning } from '#app/play/start/warning.ts';
import { withConfig } from '#app/play/start/with-config.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Repeated } from '#app/run/steps.ts';
import { completeStart } from '#app/share/complete-start.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import { problemIn } from '#app/share/scenario.ts';
import type { Cluster, Outcome, Steps } from '#app/share/steps.ts';
import { inSlices } from '#hosts/event-loop.ts';
import { completeSettings, envOf } from '#kernel/initial-world.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { castPlan, type CastLine } from './cast-plan.ts';
import type { Setup } from './counterpart.ts';

/** A scenario with the start and the cluster that it was built from. */
export interface Fitted extends Setup {
  readonly start: Scenario;
  readonly cluster: Cluster;
  readonly plan: NonNullable<Steps['plan']>;
}

interface Resized {
  readonly scenario: Scenario;
  /** What became of each line of the start's plan. */
  readonly lines: readonly CastLine[];
}

interface ResizeOptions {
  /** The number of servers, including the spare ones. By default, the start's spares stay. */
  readonly total?: number;
  /** The disks, if the caller has completed them. */
  readonly disks?: Scenario['disks'];
}

/** The plan's lines keep the roles that their servers have in the start. Yields after each event that it plays to find them. */
export function* resize(
  plugin: ProtocolPlugin,
  start: Scenario,
  cluster: Cluster,
  { total, disks }: ResizeOptions = {},
): Generator<undefined, Resized> {
  const { scenario: built, needsCast } = buildCluster(plugin, start, cluster, total);
  const scenario = disks === undefined ? built : { ...built, disks };
  if (needsCast) {
    const lines = yield* castPlan({ plugin, scenario: inLayoutOf(plugin, start, cluster) }, scenario);
    return { scenario: { ...scenario, plan: lines.flatMap(({ line, miss }) => (miss === null ? [line] : [])) }, lines };
  }
  // Times that count the lines show which of them are left.
  const numbered = { ...start, plan: start.plan.map(([, choice], index): Planned => [index, choice]) };
  const isWhole = scenario.plan.length === start.plan.length;
  const kept = (isWhole ? numbered : buildCluster(plugin, numbered, cluster, total).scenario).plan.map(
    ([line]) => line,
  );
  const lines = start.plan.map((original, index): CastLine => {
    const line = scenario.plan[kept.indexOf(index)];
    return { line: line ?? original, miss: line === undefined ? { kind: 'not-understood' } : null, notes: [] };
  });
  return { scenario, lines };
}

/** The start with the cluster's names and sites, but not yet with its size or its settings. */
export function inLayoutOf(plugin: ProtocolPlugin, start: Scenario, { layout }: Cluster): Scenario {
  return layout === undefined ? start : withLayout(plugin, start, layout);
}

interface Built {
  readonly scenario: Scenario;
  /** Sites, and settings that list the members, say which server each line means. Otherwise the roles must be found. */
  readonly needsCast: boolean;
}

function buildCluster(plugin: ProtocolPlugin, start: Scenario, cluster: Cluster, total: number | undefined): Built {
  const built = sizeAndConfigure(plugin, inLayoutOf(plugin, start, cluster), cluster, total);
  if (cluster.layout === undefined) return built;
  const { scenario } = built;
  return { ...built, scenario: { ...scenario, plan: keepValidLines(plugin, scenario, scenario.plan) } };
}

function sizeAndConfigure(
  plugin: ProtocolPlugin,
  start: Scenario,
  { size, settings = {}, overrides = {}, off }: Cluster,
  total: number | undefined,
): Built {
  const configure = (one: Scenario, changes: Scenario['config']): Scenario =>
    Object.keys(changes).length === 0 ? one : withConfig(plugin, one, { ...one.config, ...changes }).scenario;
  const ruled = off === undefined ? start : { ...start, off };
  const decidesSize = size !== undefined && plugin.founders?.serversFor?.(start, settings) !== undefined;
  const base = decidesSize ? ruled : configure(ruled, settings);
  const isSame = size === foundersOf(plugin, base).length && (total ?? base.servers.length) === base.servers.length;
  if (size === undefined || (isSame && !decidesSize)) return { scenario: configure(base, overrides), needsCast: false };
  const options = { ...(total !== undefined && { total }), ...(decidesSize && { settings }) };
  const sized = withClusterSize(plugin, base, size, options);
  return { scenario: configure(sized, overrides), needsCast: !listsMembers(plugin, base) && !base.sites };
}

/** Like `resize`, but it also gives new servers their disks. The plugin decides whether its starting state allows that. */
export async function fitCluster(
  plugin: ProtocolPlugin,
  start: Scenario,
  cluster: Cluster,
): Promise<Fitted | Sentence> {
  const { scenario: built } = buildCluster(plugin, start, cluster, undefined);
  const hasNewServers = cluster.size !== undefined || cluster.layout !== undefined;
  const completed = !hasNewServers ? null : await completeDisks(plugin, start, built);
  if (completed !== null && !('servers' in completed)) return completed;
  const { scenario, lines } = await inSlices(resize(plugin, start, cluster, completed ?? {}));
  const plan = lines.flatMap((one, line) => (one.miss || one.notes.length > 0 ? [{ line, ...outcomeOf(one) }] : []));
  const isStart = findDifference(plugin.protocol, start, scenario) === null;
  return { plugin, start, cluster, plan, scenario: isStart ? start : scenario };
}

/** If the rest of the branch's plan was cancelled, so is the rest of its start's. */
export function fittedOf({ plugin, scenario, steps }: Branch): Fitted {
  const { start = scenario, cluster = {}, plan = [] } = steps ?? {};
  const end = keptLinesOf({ start, plan })[scenario.plan.length];
  if (end === undefined) return { plugin, scenario, start, cluster, plan };
  const shortened = { ...start, plan: start.plan.slice(0, end) };
  return { plugin, scenario, start: shortened, cluster, plan: plan.filter(({ line }) => line < end) };
}

/** For each line of the scenario's plan, the number of the start's line that it comes from. */
export function keptLinesOf({ start, plan }: Pick<Fitted, 'start' | 'plan'>): readonly number[] {
  const missed = new Set(plan.flatMap(({ line, miss }) => (miss ? [line] : [])));
  return [...start.plan.keys()].filter((line) => !missed.has(line));
}

export function outcomeOf({ miss, notes }: Pick<Repeated, 'miss' | 'notes'>, message?: string): Outcome {
  return { ...(miss !== null && { miss }), ...(notes.length > 0 && { notes }), ...(message && { message }) };
}

/** Says so if one of these settings decides the number of servers, and needs more than the scenario has. */
export function findUnfitSetting(plugin: ProtocolPlugin, scenario: Scenario, keys: readonly string[]): Sentence | null {
  const config = completeSettings(plugin.protocol, scenario.config);
  const [key, most] =
    Object.entries(settingsInUse(plugin, scenario)).find(
      ([one, value]) => keys.includes(one) && value !== config[one],
    ) ?? [];
  if (key === undefined) return null;
  return sentence((language, names) =>
    startStrings[language].resize.tooFewServers(names.name(key), Number(config[key]), most!, scenario.servers.length),
  );
}

/** New servers start empty. If no run could produce that state, they get a copy of another server's disk. */
async function completeDisks(
  plugin: ProtocolPlugin,
  before: Scenario,
  scenario: Scenario,
): Promise<Scenario | Sentence> {
  const names = matchServers(before, scenario);
  for (const [id, disk] of Object.entries(scenario.disks)) {
    const problem = problemIn(() => {
      plugin.protocol.format(disk, envOf(plugin.protocol, scenario, id));
      return null;
    });
    if (problem === null) continue;
    const gone = JSON.stringify(disk)
      .split(/[\s",:]+/)
      .find((word) => before.servers.includes(word) && !names.has(word));
    return gone === undefined ? problem : sentence((language) => startStrings[language].resize.refersTo(id, gone));
  }
  const addServersWith = (disk: Plain): Promise<Scenario> => {
    const kept = new Set(names.values());
    const added = Object.fromEntries(scenario.servers.filter((id) => !kept.has(id)).map((id) => [id, disk]));
    return completeStart(plugin, { ...scenario, disks: { ...scenario.disks, ...added } });
  };
  // The verdict on the ends of logs needs their common beginning on every server.
  const prefix = (await plugin.startModel?.())?.origin === undefined ? {} : emptyDiskOf(before);
  const empty = await (Object.keys(prefix).length > 0 ? addServersWith(prefix) : completeStart(plugin, scenario));
  const warning = await startWarning(plugin, empty);
  if (warning === null || (await startWarning(plugin, before)) !== null) return empty;
  for (const disk of Object.values(scenario.disks)) {
    const copied = await addServersWith(disk);
    if ((await startWarning(plugin, copied)) === null) return copied;
  }
  return warning;
}
