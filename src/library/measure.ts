/** Sets up a measured run and builds its result, for both the library and the command line. */
import { headlineOfReport } from '#app/narration/verdicts/load-headline.ts';
import { splitRemarks } from '#app/share/plan-remarks.ts';
import type { ScenarioParts } from '#app/share/scenario.ts';
import { assembleNew } from '#app/share/start-problem.ts';
import { canonical } from '#base/fingerprint.ts';
import { matchName } from '#base/names.ts';
import { bucketFields, findingFields, reportFields } from '#checks/measure/export.ts';
import { defaultWarmUp, hasLoad, measureProblem } from '#checks/measure/limits.ts';
import { measuring } from '#checks/measure/measure.ts';
import { measureStrings } from '#checks/measure/strings/strings.ts';
import { usualRate } from '#checks/measure/sweep.ts';
import { longestChosenTime } from '#model/changed-settings.ts';
import type { Design } from '#model/load/design-review.ts';
import type { Bucket, Experiment, Measurable, Report } from '#model/load/load.ts';
import { shortName } from '#model/own-name.ts';
import { endAfterPlan, endsSoonAfterPlan, AFTER_PLAN_MS, TYPED_MARGIN_MS } from '#model/plan-lines.ts';
import { splitPlan } from '#model/split-plan.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { stuckRequests } from '#model/load/stuck-requests.ts';
import { printPlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { BadInput } from './bad-input.ts';
import { describeIgnored, describeIgnoredInScenario, IN_LIBRARY } from './ignored-options.ts';
import { LANGUAGE, strings, throwFirstLoadError, withSuggestion } from './input.ts';
import type { MeasureOptions, MeasureResult } from './measure-types.ts';
import { planWarningsOf } from './plan-warnings.ts';
import { withWarnings } from './result.ts';
import { partsOf } from './scenario-parts.ts';
import { statesOf, withLimit } from './states.ts';

export const DEFAULT_DURATION_MS: Millis = 20_000;

const LONGEST_LOOK_AHEAD_MS: Millis = 120_000;

const texts = measureStrings[LANGUAGE];

export interface MeasuredSetup {
  readonly scenario: Scenario;
  readonly until: Millis;
  readonly warmUp: Millis;
}

export interface MeasuredRun {
  readonly setup: MeasuredSetup;
  readonly report: Report;
}

/** What the options modify. */
export interface Start extends Omit<Experiment, 'id'> {
  /** Otherwise a run goes on past `until` if its plan does. */
  readonly endsExactly?: boolean;
  /** It comes from a file or a link. */
  readonly isSaved?: true;
  /** A file's description. */
  readonly about?: string | undefined;
}

function measurableOf({ measurable, protocol }: ProtocolPlugin): Measurable {
  if (measurable === undefined) throw new BadInput(texts.refused.notMeasurable(shortName(protocol.name)));
  return measurable;
}

/** Finds an experiment, a variant such as `retry-storm/budget`, or an ordinary scenario. Throws BadInput. */
export function startNamed(plugin: ProtocolPlugin, typed: string): Start {
  const { experiments } = measurableOf(plugin);
  const starts = new Map<string, Start>(
    plugin.scenarios.map(({ id, scenario, until }) => [id, { scenario, until, warmUp: 0 }]),
  );
  for (const { id, variants = [], ...experiment } of experiments) {
    starts.set(id, { ...experiment, variants });
    for (const variant of variants) starts.set(`${id}/${variant.id}`, { ...experiment, scenario: variant.scenario });
  }
  const known = [...starts.keys()];
  const start = starts.get(matchName(typed, known));
  if (start !== undefined) return start;
  const variants = known.filter((name) => name.startsWith(`${typed.split('/')[0]}/`));
  const offered = variants.length > 0 ? variants : known.filter((name) => !name.includes('/'));
  throw new BadInput(withSuggestion(strings.unknownScenario(typed, offered), typed, known));
}

/** Throws BadInput. */
export function designNamed(plugin: ProtocolPlugin, typed: string): Design {
  const { designs = [] } = measurableOf(plugin);
  const known = designs.map(({ id }) => id);
  const design = designs[known.indexOf(matchName(typed, known))];
  if (design !== undefined) return design;
  if (known.length === 0) throw new BadInput(strings.noDesigns(shortName(plugin.protocol.name)));
  throw new BadInput(withSuggestion(strings.unknownDesign(typed, known), typed, known));
}

type Config = Scenario['config'];

/** The settings that say how much load there is, and when. */
const LOAD_KEYS = [
  ...['loop', 'rate', 'users', 'think', 'arrivals'],
  ...['startAfter', 'rampUp', 'burstRate', 'burstEvery', 'burstFor'],
];

export function loadIn(config: Config): Config {
  return Object.fromEntries(Object.entries(config).filter(([key]) => LOAD_KEYS.includes(key)));
}

/**
 * The parts of the start, or else a healthy system on the network of the plugin's experiments. A design replaces the
 * start's settings, except for its load. If neither has a load, the default design supplies one.
 */
export function startParts(plugin: ProtocolPlugin, start: Start | undefined, designName?: string): ScenarioParts {
  const measurable = measurableOf(plugin);
  const design = designName === undefined ? undefined : designNamed(plugin, designName);
  const usualLoad = loadIn((design ?? measurable.designs?.[0])?.settings ?? {});
  if (start === undefined) {
    const { servers, network } = measurable.experiments[0]?.scenario ?? {};
    return { servers, network, settings: design?.settings ?? usualLoad };
  }
  const { config } = start.scenario;
  const isChanged = ([key, value]: [string, unknown]) =>
    plugin.protocol.settings.some((setting) => setting.key === key && setting.value !== value);
  const load = hasLoad(measurable, start.scenario)
    ? loadIn(config)
    : { ...usualLoad, ...Object.fromEntries(Object.entries(loadIn(config)).filter(isChanged)) };
  return { ...partsOf(start.scenario), settings: { ...(design?.settings ?? config), ...load } };
}

/**
 * The load generator's settings for these options. A paced loop stays paced. `chosen` are the settings that the user gave
 * by name. Designs come with a closed loop, which would ignore a rate among them, so such a rate opens the loop too.
 */
export function loadSettings(
  plugin: ProtocolPlugin,
  { rate, users, think }: Pick<MeasureOptions, 'rate' | 'users' | 'think'>,
  base: Config = {},
  chosen: Config = {},
): Config {
  if (rate !== undefined && think !== undefined) throw new BadInput(strings.rateAndThink);
  const given = Object.entries({ rate, users, think }).filter(([, value]) => value !== undefined);
  const isRateChosen = measurableOf(plugin).designs !== undefined && Number.parseFloat(String(chosen['rate'])) > 0;
  const hasRate = rate !== undefined || (think === undefined && isRateChosen);
  const isPaced = base['loop'] === 'paced' && think === undefined;
  const loop = isPaced ? 'paced' : hasRate ? 'open' : 'closed';
  return given.length === 0 && !hasRate ? base : { ...base, ...Object.fromEntries(given), loop };
}

/** Warnings about the load options that a setting in `chosen`, or a line of the plan, replaces. */
export function describeIgnoredLoad(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  load: Pick<MeasureOptions, 'rate' | 'users' | 'think'>,
  chosen: Config,
  spelling = IN_LIBRARY,
): readonly string[] {
  const names = ['rate', 'users', 'think'] as const;
  const { overriddenBy, planChangesLoad } = strings.ignored;
  const rules = names.map((name) => [[name], name in chosen, overriddenBy(spelling.setting(name))] as const);
  const loadWith = (plan: Scenario['plan']) => canonical(measurableOf(plugin).load({ ...scenario, plan }));
  const isReplaced = names.some((name) => load[name] !== undefined) && loadWith(scenario.plan) !== loadWith([]);
  return [...describeIgnored(load, rules, spelling), ...(isReplaced ? [planChangesLoad] : [])];
}

/** Adds the library's warnings about the options that the measured scenario does not use. */
export function withIgnoredOptions<Result extends Pick<MeasureResult, 'warnings'>>(
  result: Result,
  plugin: ProtocolPlugin,
  { scenario }: MeasuredSetup,
  options: MeasureOptions,
): Result {
  return withWarnings(result, [
    ...describeIgnoredInScenario(plugin, scenario, options),
    ...describeIgnoredLoad(plugin, scenario, options, options.settings ?? {}),
  ]);
}

/** Fills in the default load and times. Throws BadInput if the run is beyond the limits. */
export function completeSetup(
  plugin: ProtocolPlugin,
  given: Scenario,
  start: Start | undefined,
  options: Pick<MeasureOptions, 'rate' | 'duration' | 'warmUp' | 'plan'>,
): MeasuredSetup {
  const needsRate = options.rate === undefined && !hasLoad(measurableOf(plugin), given);
  const scenario = needsRate ? { ...given, config: { ...given.config, rate: usualRate(plugin, given) } } : given;
  const margin = options.plan === undefined && start?.isSaved !== true ? 0 : TYPED_MARGIN_MS;
  const until = options.duration ?? endAfterPlan(scenario, start?.until ?? DEFAULT_DURATION_MS, margin);
  const warmUp =
    options.warmUp ??
    (start?.warmUp !== undefined && start.warmUp < until ? start.warmUp : defaultWarmUp(plugin, scenario, until));
  const problem = measureProblem(plugin, scenario, until, warmUp);
  if (problem !== null) throw new BadInput(problem[LANGUAGE]);
  return { scenario, until, warmUp };
}

/** Throws BadInput. */
export function setupFor(plugin: ProtocolPlugin, options: MeasureOptions): MeasuredSetup {
  const start = options.scenario === undefined ? undefined : startNamed(plugin, options.scenario);
  const base = startParts(plugin, start, options.design);
  const { servers = base.servers, clients = base.clients, seed = base.seed, off = base.off, plan } = options;
  const { scenario, loadErrors } = assembleNew(plugin, {
    ...base,
    servers,
    clients,
    seed,
    off,
    network: { ...base.network, ...options.network },
    settings: { ...loadSettings(plugin, options, base.settings, options.settings), ...options.settings },
    plan: plan === undefined ? base.plan : splitRemarks(splitPlan(plan)).plan,
  });
  throwFirstLoadError(loadErrors);
  return completeSetup(plugin, scenario, start, options);
}

export function measureProtocol(plugin: ProtocolPlugin, options: MeasureOptions): MeasureResult {
  const setup = setupFor(plugin, options);
  const buckets: Bucket[] = [];
  const report = measureSetup(plugin, setup, (bucket) => options.buckets === true && buckets.push(bucket));
  const measured = withIgnoredOptions(measureResult(plugin, setup.scenario, report), plugin, setup, options);
  const result = isOpenEnded(options)
    ? withEarlyEnd(measured, plugin, { setup, report }, 'the option duration')
    : measured;
  return options.buckets === true ? { ...result, buckets: buckets.map(bucketFields) } : result;
}

export function measureSetup(
  plugin: ProtocolPlugin,
  setup: MeasuredSetup,
  onBucket?: (bucket: Bucket) => unknown,
): Report {
  const run = measuring(plugin, setup.scenario, setup);
  for (let next = run.next(); ; next = run.next()) {
    if (next.done === true) return next.value;
    onBucket?.(next.value);
  }
}

export function measureResult(plugin: ProtocolPlugin, scenario: Scenario, report: Report): MeasureResult {
  const timeOf = (event: number) => report.properties.find(({ failure }) => failure?.seq === event)!.at!;
  const { causes, warnings } = findingFields(pluginFor(plugin, scenario).measurable!, scenario, report);
  const { kind, text, lines } = headlineOfReport(plugin, scenario, report, LANGUAGE);
  const states = statesOf(pluginFor(plugin, scenario), report.properties, timeOf);
  return {
    ...reportFields(scenario, report),
    headline: { kind, text, lines: lines.map((line) => line.text) },
    ...(causes && { causes }),
    ...withLimit(states, report.stopped === null ? null : strings.limits.measured),
    warnings: [
      ...planWarningsOf(plugin, scenario),
      ...warningsOf(scenario, report),
      ...ignoredCommands(plugin, report),
      ...warnings,
    ],
  };
}

/** Whether the options give a plan or a setting, but no end. */
export function isOpenEnded({ plan, settings = {}, duration }: MeasureOptions): boolean {
  return duration === undefined && (plan !== undefined || Object.keys(settings).length > 0);
}

/** Adds a warning if a longer run has another result. `option` is the one that sets the duration. */
export function withEarlyEnd<Result extends Pick<MeasureResult, 'warnings'>>(
  result: Result,
  plugin: ProtocolPlugin,
  { setup, report }: MeasuredRun,
  option: string,
): Result {
  const { scenario, until, warmUp } = setup;
  const isHeldUp = report.outages.some(({ isOngoing }) => isOngoing) || stuckRequests(report) > 0;
  const longestWait = isHeldUp && scenario.plan.length > 0 ? longestChosenTime(plugin, scenario) : 0;
  if (report.stopped !== null || (longestWait === 0 && !endsSoonAfterPlan(scenario, until))) return result;
  const longer = until + AFTER_PLAN_MS + Math.min(longestWait, LONGEST_LOOK_AHEAD_MS);
  if (measureProblem(plugin, scenario, longer, warmUp) !== null) return result;
  const outlineOf = (one: Report): string =>
    canonical([headlineOfReport(plugin, scenario, one, LANGUAGE).kind, one.outages.map(({ isOngoing }) => isOngoing)]);
  const later = measureSetup(plugin, { ...setup, until: longer });
  const slowest = Math.max(report.latency?.max ?? 0, until - scenario.plan.at(-1)![0]);
  const servesHeldUp = isHeldUp && (later.latency?.max ?? 0) > slowest;
  if (!servesHeldUp && outlineOf(report) === outlineOf(later)) return result;
  return { ...result, warnings: [...result.warnings, strings.earlyEnd.measured(until, option, longer)] };
}

function ignoredCommands({ strings: { en } }: ProtocolPlugin, { marks }: Report): readonly string[] {
  return marks.flatMap((mark) => {
    if (mark.kind !== 'ignored') return [];
    const { title, text } = en.notes[mark.note]!(mark.params, mark.node);
    return [strings.ignoredCommand(mark.at, title, text)];
  });
}

function warningsOf({ plan }: Scenario, report: Report): readonly string[] {
  const { stopped, backlog, open, openGrowing, overflowed, marks, duration } = report;
  const skipped = marks.flatMap((mark) =>
    mark.kind === 'plan' && mark.skipped ? [printPlan([[mark.at, mark.choice]])] : [],
  );
  const unreached = stopped === null ? plan.filter(([at]) => at >= duration) : [];
  return [
    ...(stopped === null ? [] : [texts.stopped[stopped]]),
    ...(backlog.growing && stopped !== 'backlog' ? [texts.growing(backlog.queued)] : []),
    ...(openGrowing === true && !backlog.growing && stopped !== 'backlog' ? [texts.openGrowing(open)] : []),
    ...(overflowed > 0 ? [texts.overflowed(overflowed)] : []),
    ...skipped.map(strings.skippedLine),
    ...unreached.map((line) => strings.unreachedLine(printPlan([line]))),
  ];
}
