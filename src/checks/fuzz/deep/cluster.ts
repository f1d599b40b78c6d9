/**
 * Draws the clusters of the deep search from a subject's random tests, together with the commands that suit them.
 *
 * Some clusters get the default settings, and some are reduced to one or two servers, except where the settings
 * determine the nodes.
 */
import type { Rng } from '#base/rng.ts';
import { hasUnworkableSettings, settingsError } from '#checks/fuzz/settings-error.ts';
import { shaped } from '#checks/fuzz/shape.ts';
import { withoutNode } from '#checks/fuzz/without.ts';
import { completeSettings, envOf, initialWorld } from '#kernel/initial-world.ts';
import type { Audit } from '#model/audit.ts';
import type { ChoiceOf } from '#model/choice.ts';
import type { DeepFault, DeepTests } from '#model/deep-tests.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, RuleId } from '#model/protocol.ts';
import type { RandomTests } from '#model/random-test.ts';
import type { Planned, Scenario } from '#model/trace.ts';
import { LIMITS } from '#model/world.ts';

export interface Subject {
  readonly plugin: ProtocolPlugin;
  readonly tests: RandomTests;
  readonly off: readonly RuleId[];
  /** The settings that the user has pinned. */
  readonly settings: Scenario['config'] | undefined;
}

export interface Cluster extends Omit<DeepTests, 'faults' | 'earlyTimers'> {
  readonly plugin: ProtocolPlugin;
  /** Its plan is empty. */
  readonly scenario: Scenario;
  readonly audit: Audit | undefined;
  readonly faults: readonly DeepFault[];
  readonly earlyTimers: readonly string[] | undefined;
  /** The length of the random test, which is the scale for the length of faults. */
  readonly duration: Millis;
  /** The plan of the random test, unless the cluster has been changed. */
  readonly opening: readonly Planned[];
  /** The requests that start a steady workload. */
  readonly loads: readonly ChoiceOf<'request'>[];
  /** The clients' other requests, grouped by their first word, so that a rare kind is drawn as often as a common one. */
  readonly requests: readonly (readonly ChoiceOf<'request'>[])[];
  /** The operators' commands to servers, grouped in the same way. */
  readonly operations: Cluster['requests'];
  /** Commands that read or write one key. */
  readonly accesses: readonly string[];
}

type Change = (scenario: Scenario, rng: Rng, plugin: ProtocolPlugin) => Scenario;

const withDefaults: Change = (scenario) => ({ ...scenario, config: {} });

/** Settings that count servers, such as quorums, shrink with the cluster. */
const withOneOrTwoServers: Change = (scenario, rng, { protocol }) => {
  const size = rng.pick([1, 2, 2]);
  const small = scenario.servers.slice(size).reduce(withoutNode, scenario);
  const most = 1 + rng.below(size);
  const counts = protocol.settings.filter((setting) => setting.kind === 'number' && setting.max === LIMITS.servers);
  const capped = counts.map(({ key, value }) => [key, Math.min(most, Number(small.config[key] ?? value))]);
  return { ...small, config: { ...small.config, ...Object.fromEntries(capped) } };
};

const CHANGES: readonly Change[] = [withDefaults, withOneOrTwoServers];
const TEST_SEEDS = 1_000_000;

export function drawCluster(
  { plugin: general, tests, off, settings }: Subject,
  rng: Rng,
  prefersDefaults = false,
): Cluster {
  const test = (settings ? shaped(general, tests, { settings }) : tests)(1 + rng.below(TEST_SEEDS), off);
  const own = test.scenario;
  const change = prefersDefaults ? withDefaults : rng.once(3) ? rng.pick(CHANGES) : null;
  // Where the nodes follow from the settings, the random tests already vary both together.
  const varied = change === null || general.protocol.nodes !== undefined ? own : change(own, rng, general);
  const pinned = { ...varied, config: { ...varied.config, ...settings } };
  const chosen = varied !== own && isWorkable(general, pinned) ? pinned : own;
  const plugin = pluginFor(general, chosen);
  const complete = { ...chosen, config: completeSettings(plugin.protocol, chosen.config) };
  const { earlyTimers } = tests.deep!;
  const faults = tests.deep!.faults(complete);
  const reorder = chosen.network.reorder || faults.includes('late-message');
  const scenario = { ...chosen, plan: [], network: { ...chosen.network, loss: 0, duplicate: 0, reorder } };
  const removed = own.servers.filter((id) => !scenario.servers.includes(id));
  const requests = chosen.plan
    .flatMap(([, choice]) => (choice.type === 'request' ? [choice] : []))
    .filter(({ command }) => !removed.some((id) => command.includes(id)));
  const isOfClient = ({ node }: ChoiceOf<'request'>) => scenario.clients.includes(node);
  const { workload: loads = [], ...others } = groupByVerb(requests.filter(isOfClient));
  return {
    ...tests.deep,
    plugin,
    scenario,
    audit: tests.audit,
    faults,
    earlyTimers: typeof earlyTimers === 'function' ? earlyTimers(complete) : earlyTimers,
    duration: test.until,
    opening: chosen === own ? own.plan : [],
    loads: scenario.clients.flatMap((id) => loads.find(({ node }) => node === id) ?? []),
    requests: Object.values(others),
    operations: Object.values(groupByVerb(requests.filter((one) => !isOfClient(one)))),
    accesses: readsAndWrites(plugin, scenario, tests, rng),
  };
}

function isWorkable(plugin: ProtocolPlugin, scenario: Scenario): boolean {
  return settingsError(plugin, scenario) === null && !hasUnworkableSettings(plugin, scenario);
}

/** The audit knows how to read and write any key. Distinct values make a stale or lost one visible. */
function readsAndWrites(
  { protocol }: ProtocolPlugin,
  scenario: Scenario,
  { audit }: RandomTests,
  rng: Rng,
): readonly string[] {
  const start = { env: envOf(protocol, scenario, scenario.servers[0]!), world: initialWorld(protocol, scenario) };
  const plan = audit?.({
    ...start,
    operations: [],
    actions: [],
    began: 0,
    hasDuplicates: false,
    hasInitialDisks: false,
  });
  const keys = plan?.keys?.length ? plan.keys : ['x', 'x', 'y', rng.pick('abcdefghijklmnopqrstuvwz'.split(''))];
  return Array.from({ length: 12 }, (_, index) => [
    plan?.read?.(rng.pick(keys)),
    plan?.write?.(rng.pick(keys), `${100 + index}`),
  ])
    .flat()
    .filter((command) => command !== undefined);
}

function groupByVerb(requests: readonly ChoiceOf<'request'>[]): { [verb: string]: ChoiceOf<'request'>[] } {
  const groups: { [verb: string]: ChoiceOf<'request'>[] } = {};
  for (const request of requests) (groups[request.command.split(' ')[0]!] ??= []).push(request);
  return groups;
}
