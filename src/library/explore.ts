/** Model checking: searches every order of events in a small cluster, within bounds. */
import { pluginSettings } from '#app/share/scenario.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import type { Proof } from '#checks/explore/plugin/trace.ts';
import { NO_BOUNDS, type Bounds as SearchLimits } from '#checks/explore/search.ts';
import { searchResults, unguaranteedIn } from '#checks/search-states.ts';
import { explorerInPlace } from '#hosts/explore/in-place.ts';
import { Exploration, type ExploreResult } from '#hosts/explore/pool.ts';
import { openSubject } from '#hosts/explore/subject.ts';
import { shortName } from '#model/own-name.ts';
import { isOwnPlugin } from '#model/own-tests.ts';
import { pluginForSearch, type ProtocolPlugin } from '#model/plugin.ts';
import { DEFAULT_VARIANT, type Bounds, type Setup } from '#model/search-config.ts';
import { startingBounds } from '#model/search-setups.ts';
import { inProductUnits } from '#model/typed-settings.ts';
import { BadInput } from './bad-input.ts';
import {
  describeIgnored,
  describeIgnoredSettings,
  describeInexactInput,
  IN_LIBRARY,
  type IgnoreRule,
} from './ignored-options.ts';
import { throwFirstLoadError, knownRules, LANGUAGE, readText, strings } from './input.ts';
import { stepsOf, violationOf, withFormat, withWarnings } from './result.ts';
import { statesOf, withDetail, withLimit } from './states.ts';
import type { ExploreOptions, PropertyStates, Result } from './types.ts';

/** The default memory limit for all state tables. It is below Node's own default limit. */
const DEFAULT_MEMORY_MB = 1_500;
/** A multiple of the budget that `verify` gives to each of its searches. */
const EFFORT = 10;

/** Where a search stops, for both the library and the command line. */
export function searchLimits({ states, memory }: Pick<ExploreOptions, 'states' | 'memory'>): SearchLimits {
  return { ...NO_BOUNDS, states: states ?? NO_BOUNDS.states, bytes: (memory ?? DEFAULT_MEMORY_MB) * 1e6 };
}

/** The sentence about the limit at which a search has stopped, or null if it ended in another way. */
export function describeLimit(end: ExploreResult['end']): string | null {
  if (end === 'heap') return strings.limits.heap;
  return end === 'states' || end === 'depth' || end === 'bytes' ? strings.limits.search(end) : null;
}

export async function exploreProtocol(plugin: ProtocolPlugin, options: ExploreOptions): Promise<Result> {
  const variant = variantOf(options);
  const failing = Object.values(options).every((value) => value === undefined)
    ? await findFailingSetup(plugin)
    : undefined;
  const subject = {
    type: 'plugin',
    setup: failing ?? setupOf(plugin, { ...options, variant }),
    symmetric: true,
  } as const;
  const found = await new Exploration(
    { subject, order: 'breadth', bounds: searchLimits(options), all: false, seed: 1, workers: 1 },
    () => {},
    () => explorerInPlace((wanted) => openSubject(wanted, async () => plugin)),
  ).result;
  if (found.end === 'failed') throw new Error(found.error ?? '');
  const searched = pluginForSearch(plugin);
  const result = resultOf(searched, subject.setup, found);
  return withWarnings(result, warningsOf(searched, options, subject.setup));
}

/** The options that this protocol's search cannot use. */
export function ignoredByProtocol(
  plugin: ProtocolPlugin,
  options: ExploreOptions,
  spelling = IN_LIBRARY,
): readonly IgnoreRule<Pick<ExploreOptions, 'terms' | 'servers' | 'clients' | 'requests'>>[] {
  const countNodes = (kind: 'servers' | 'clients', wanted: number | undefined): number =>
    setupOf(plugin, { ...options, [kind]: wanted }).scenario[kind].length;
  // Some protocols add nodes of their own, so a different count alone does not show that the option is ignored.
  const isFixed = (kind: 'servers' | 'clients'): boolean =>
    options[kind] !== undefined &&
    countNodes(kind, options[kind]) !== options[kind] &&
    countNodes(kind, options[kind]) === countNodes(kind, undefined) &&
    options[kind] !== plugin.search.usual(options.off ?? [], options.variant)[kind];
  const { noTerms, fixedNodes, noClients } = strings.ignored;
  return [
    // If `epochOf` takes no state, the epoch never changes.
    [['terms'], plugin.search.epochOf.length === 0 && options.terms !== 0, noTerms(spelling.option('timeouts'))],
    [(['servers', 'clients'] as const).filter(isFixed), true, fixedNodes(shortName(plugin.protocol.name))],
    [['requests'], options.clients === 0, noClients(spelling.option('clients'))],
  ];
}

function warningsOf(plugin: ProtocolPlugin, options: ExploreOptions, { commands, scenario }: Setup): readonly string[] {
  const hasFewerRequests = typeof options.requests === 'number' && commands.length < options.requests;
  return [
    ...describeInexactInput(plugin, options),
    ...(options.settings === undefined ? [] : describeIgnoredSettings(plugin, scenario, options)),
    ...describeIgnored(options, ignoredByProtocol(plugin, options)),
    ...(hasFewerRequests ? [strings.ignored.fewerRequests(commands.length)] : []),
  ];
}

/** For a user's file, tries the growing bounds of `verify`, and returns the first within which a property is violated. */
export async function findFailingSetup(plugin: ProtocolPlugin): Promise<Setup | undefined> {
  if (!isOwnPlugin(plugin)) return undefined;
  const { checkModel } = await import('#checks/verify/model-check.ts');
  return plugin.modelChecks().find((setup) => checkModel(plugin, setup, undefined, EFFORT).found !== null);
}

/** The state of each property after model checking. */
export function exploredStates(plugin: ProtocolPlugin, { scenario }: Setup, found: ExploreResult): PropertyStates {
  const results = searchResults(plugin, {
    violated: found.violations.map((one) => (one.proof as unknown as Proof | null)?.verdict ?? one),
    unguaranteed: unguaranteedIn(found.sightings),
    wasTried: (property) => found.cases[property] !== undefined,
    scenario,
  });
  let states = statesOf(plugin, results);
  for (const { property, proof } of found.violations) {
    if (proof === null) continue;
    const { trace, verdict } = proof as unknown as Proof;
    const [, at = 0] = trace.script.findLast(([seq]) => seq < verdict.seq) ?? [];
    states = withDetail(states, property, { event: verdict.seq, at });
  }
  return states;
}

function resultOf(plugin: ProtocolPlugin, setup: Setup, found: ExploreResult): Result {
  const { violations, distinct, complete } = found;
  const [first] = violations;
  const proof = (first?.proof ?? null) as unknown as Proof | null;
  return {
    ok: first === undefined && complete,
    reason: first !== undefined ? 'violation' : complete ? 'passed' : 'limit',
    violation: first === undefined ? null : violationOf(plugin, proof?.verdict ?? first),
    steps: proof === null ? [] : stepsOf(plugin.protocol, proof.trace, Infinity, Infinity),
    trace: proof && withFormat(proof.trace),
    examined: distinct,
    complete,
    ...withLimit(exploredStates(plugin, setup, found), describeLimit(found.end)),
  };
}

/** The variant that the options name, or the default one if they change nothing about what is searched. */
export function variantOf({
  variant,
  off = [],
  settings = {},
  states: _,
  memory: __,
  ...rest
}: ExploreOptions): string | undefined {
  const isPlain =
    off.length + Object.keys(settings).length === 0 && Object.values(rest).every((one) => one === undefined);
  return variant ?? (isPlain ? DEFAULT_VARIANT : undefined);
}

/** The names of a protocol's searches, starting with the default one. */
export function variantNames({ search: { variants = [] } }: ProtocolPlugin): readonly string[] {
  return [DEFAULT_VARIANT, ...variants.map(({ name }) => name)];
}

/**
 * Applies the options to `options.variant`, or else to the protocol's usual setup. `startsWith` supplies the bounds that
 * the options omit.
 */
export function setupOf(plugin: ProtocolPlugin, options: ExploreOptions, startsWith = startingBounds): Setup {
  const { states: _, memory: __, ...bounded } = options;
  const { variant, off = [], settings = {}, requests, timers, terms, servers, clients, ...faults } = bounded;
  knownRules(plugin, off);
  if (variant !== undefined && !variantNames(plugin).includes(variant))
    throw new BadInput(strings.unknownVariant(variant, variantNames(plugin)));
  const loadErrors: LoadError[] = [];
  const timersKnown = Object.keys(plugin.strings[LANGUAGE].timers);
  for (const name of timers ?? [])
    if (!timersKnown.includes(name)) throw new BadInput(strings.unknownTimer(name, timersKnown));
  const usual = plugin.search.usual(off, variant);
  const setup = plugin.search.setup(servers ?? usual.servers, clients ?? usual.clients, off, variant);
  const config = {
    ...setup.scenario.config,
    ...pluginSettings(loadErrors, plugin, inProductUnits(plugin.protocol.settings, settings)),
  };
  throwFirstLoadError(loadErrors);
  const fixed = plugin.search.fixed?.find((key) => config[key] !== setup.scenario.config[key]);
  if (fixed !== undefined) throw new BadInput(strings.fixedSetting(fixed, String(setup.scenario.config[fixed])));
  const starting = startsWith(setup);
  const commands = typeof requests === 'object' ? requests : setup.commands.slice(0, requests ?? starting.requests);
  for (const command of commands) readText(() => plugin.commands.parse(command));
  const given = Object.entries({ ...faults, epochs: terms }).filter(([, count]) => count !== undefined);
  // A given number of crashes is the limit for all of them, unless those within a step are given too.
  const tears = setup.hasExactBounds && options.crashes !== undefined ? 0 : starting.tears;
  const bounds: Bounds = { ...starting, tears, ...Object.fromEntries(given), requests: commands.length };
  return { ...setup, commands, timers: timers ?? setup.timers, scenario: { ...setup.scenario, config }, bounds };
}
