/**
 * Runs one seed after another until a property is violated. If a rule is off, every other run is a varied scenario or a
 * random variant instead of a random test. With several workers, each takes every Nth seed.
 */
import { AUDIT } from '#checks/audit-requests.ts';
import type { Verdict } from '#checks/properties.ts';
import { completeSettings } from '#kernel/initial-world.ts';
import { clockScheduler, permittedScript } from '#kernel/schedule.ts';
import type { Audit } from '#model/audit.ts';
import { FAULTS, isOwnPlugin } from '#model/own-tests.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { RandomTest, RandomTests } from '#model/random-test.ts';
import type { Millis, RuleId } from '#model/protocol.ts';
import { traceUntil, type Scenario, type Scripted, type Trace } from '#model/trace.ts';
import { splitAtAudit } from './past.ts';
import { PlanEffects } from './plan-effects.ts';
import { Run, type Outcome } from './run.ts';
import { randomVariant } from './random-variant.ts';
import { hasUnworkableSettings, isRejected } from './settings-error.ts';
import { shaped, type Shape } from './shape.ts';
import { addTallies, NO_RUNS, tallyOf, type Tally } from './tally.ts';
import { withTornSteps } from './torn.ts';
import { variation } from './variation.ts';

export interface FuzzerOptions {
  readonly off: readonly RuleId[];
  /** The first seed, and the step between seeds. */
  readonly from: number;
  readonly step: number;
  /** The properties that count (see `RunOptions`). */
  readonly properties?: readonly string[];
  readonly shape?: Shape;
}

export interface FoundViolation {
  readonly seed: number;
  readonly verdict: Verdict;
  /** Replays to the violation, which is its last moment. */
  readonly trace: Trace;
}

/**
 * The run for a seed: a random test, a varied scenario or a random variant. With all rules on or with a custom shape,
 * only random tests are used, because some scenarios show failures that no rule prevents.
 */
export function runOf(
  plugin: ProtocolPlugin,
  randomTests: RandomTests,
  seed: number,
  off: readonly RuleId[],
  shape?: Shape,
): RandomTest {
  if (shape !== undefined) return shaped(plugin, randomTests, shape)(seed, off);
  // Stories repeat what other scenarios cover, and sites have tests of their own. Leaving them out keeps every seed's run.
  const scenarios = plugin.scenarios.filter(
    ({ breaksAssumption, isStory, unvaried, scenario }) =>
      !breaksAssumption && !isStory && !unvaried && scenario.sites === undefined,
  );
  if (off.length === 0 || scenarios.length === 0) return randomTests(seed, off);
  if (seed % 2 === 0) return randomTests(seed / 2, off);
  const odd = (seed + 1) / 2;
  // Variations add faults of every kind, which a user's file may exclude.
  if (isOwnPlugin(plugin) && FAULTS.some((fault) => !plugin.description.faults.includes(fault))) {
    const { scenario, until } = scenarios[(odd - 1) % scenarios.length]!;
    return { scenario: { ...scenario, off, seed: Math.ceil(odd / scenarios.length) }, until, tears: 0 };
  }
  return odd > scenarios.length && odd % 3 === 0
    ? randomVariant({ ...plugin, scenarios }, odd / 3, off)
    : variation({ ...plugin, scenarios }, odd, off);
}

/** What the ordinary and the deep search have in common. */
export type SeedSearch = Pick<Fuzzer, 'fired' | 'tally' | 'seed' | 'last' | 'advance'>;

export class Fuzzer {
  /** Notes and `sometimes` properties seen so far, and other properties that had something to check. */
  readonly fired = new Set<string>();
  tally: Tally = NO_RUNS;
  /** The seed of the current run. */
  seed: number;
  /** The last seed to run. */
  last = Infinity;
  private readonly plugin: ProtocolPlugin;
  private readonly randomTests: RandomTests;
  private readonly options: FuzzerOptions;
  private current: {
    readonly randomTest: RandomTest;
    readonly script: readonly Scripted[];
    readonly run: Run;
    readonly effects: PlanEffects | undefined;
  } | null = null;

  /** `randomTests` is the loaded result of the plugin's `randomTests`. */
  constructor(plugin: ProtocolPlugin, randomTests: RandomTests, options: FuzzerOptions) {
    this.plugin = plugin;
    this.randomTests = randomTests;
    this.options = options;
    this.seed = options.from;
  }

  /**
   * Runs up to this many events, across runs, and returns early with a violation. The next call continues with the next
   * seed.
   */
  advance(events: number): FoundViolation | null {
    for (let left = events; left > 0 && this.seed <= this.last; left -= SLICE) {
      const found = this.slice();
      if (found !== null) return found;
    }
    return null;
  }

  private slice(): FoundViolation | null {
    this.current ??= this.begun();
    const outcome = this.current === null ? NOTHING : this.current.run.advance(SLICE);
    return outcome === null ? null : this.ended(outcome);
  }

  /** Starts the current seed's run. Returns null if a variation or the user's shape has made its scenario impossible. */
  private begun(): typeof this.current {
    const {
      plugin,
      randomTests,
      options: { off, properties, shape },
    } = this;
    const randomTest = runOf(plugin, randomTests, this.seed, off, shape);
    if ((off.length > 0 || shape !== undefined) && isRejected(plugin, randomTest.scenario)) return null;
    const script: Scripted[] = [];
    const effects = shape?.plan && new PlanEffects(plugin, shape.plan.length);
    const run = new Run(plugin, randomTest, withTornSteps(randomTest, script), this.fired, {
      ...(properties && { properties }),
      audit: (properties?.includes(AUDIT) ?? true) ? randomTests.audit : undefined,
      observer: effects,
    });
    return { randomTest, script, run, effects };
  }

  private ended(outcome: Outcome): FoundViolation | null {
    const { now, violation } = outcome;
    const { current, seed, tally } = this;
    const isUnworkable =
      violation?.property === AUDIT &&
      isDueToSettings(this.plugin, current!.randomTest.scenario, this.options.shape?.settings, this.randomTests.audit!);
    const obstacle = current === null || isUnworkable ? 'settings' : current.run.auditObstacle;
    this.tally = addTallies(tally, tallyOf(outcome, obstacle, current?.effects?.lines));
    this.current = null;
    this.seed += this.options.step;
    if (violation === null || current === null || isUnworkable) return null;
    const { randomTest, script, run } = current;
    const trace = traceUntil(randomTest.scenario, [...script, ...run.auditScript], violation.seq);
    const isDue = isDueToRules(this.plugin, trace, violation.property, now, this.randomTests.audit);
    return isDue ? { seed, verdict: violation, trace } : null;
  }
}

/**
 * Whether the settings that the user has pinned explain a failed audit. It must fail even without faults, either because
 * the subject knows that they cannot work, or because of the size of a number. A feature that fails is a bug.
 */
export function isDueToSettings(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  pinned: Shape['settings'],
  audit: Audit,
): boolean {
  if (pinned === undefined || passesWithoutFaults(plugin, scenario, audit)) return false;
  if (hasUnworkableSettings(plugin, scenario)) return true;
  const config = completeSettings(plugin.protocol, scenario.config);
  // A number that is zero by default may be a delay or a time limit, so either size may be the workable one.
  return [1, 1_000].some((size) =>
    passesWithoutFaults(plugin, withUsualNumbers(plugin, { ...scenario, config }, pinned, size), audit),
  );
}

/**
 * Resets the pinned numbers to their defaults, and all durations too, because they depend on each other. Zero switches a
 * feature off, so it stays, and `size` replaces a default of zero.
 */
function withUsualNumbers(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  pinned: Scenario['config'],
  size: number,
): Scenario {
  let usual = scenario;
  for (const setting of plugin.protocol.settings) {
    if (setting.kind !== 'number' || scenario.config[setting.key] === 0) continue;
    if (!(setting.key in pinned) && setting.unit !== 'ms') continue;
    const reset = { ...usual, config: { ...usual.config, [setting.key]: setting.value || size } };
    if (!isRejected(plugin, reset)) usual = reset;
  }
  return usual;
}

/** Whether a cluster with these nodes and settings passes the audit if nothing else happens. */
export function passesWithoutFaults(plugin: ProtocolPlugin, cluster: Scenario, audit: Audit): boolean {
  const scenario = { ...cluster, plan: [] };
  const run = new Run(plugin, { scenario, until: 0 }, clockScheduler(scenario), new Set(), {
    properties: [AUDIT],
    audit,
  });
  return run.advance(Infinity)!.violation === null;
}

const NOTHING: Outcome = { events: 0, now: 0, violation: null, unguaranteed: [] };

/** The number of events between checks of whether to continue. */
const SLICE = 500;

/**
 * False if the property is also violated by that time with all rules on, in which case the disabled rules are not the
 * cause. If the run has an audit, that is carried out again.
 */
export function isDueToRules(
  plugin: ProtocolPlugin,
  { scenario, script }: Trace,
  property: string,
  until: Millis,
  audit?: Audit,
): boolean {
  if (scenario.off.length === 0) return true;
  const ruled = { ...scenario, off: [] };
  const [own, auditAt] = audit === undefined ? [script, null] : splitAtAudit(script);
  const test = { scenario: ruled, until: auditAt ?? until };
  const run = new Run(plugin, test, permittedScript(plugin.protocol, ruled, own), new Set(), {
    properties: [property],
    audit: auditAt === null ? undefined : audit,
  });
  return run.advance(Infinity)!.violation === null;
}
