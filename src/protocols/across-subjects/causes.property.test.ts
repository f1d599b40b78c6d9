/**
 * Checks by replay that the lab, which decides from a run's state alone, excuses a failure only by a fault or setting
 * that it depends on. The runs are the scenarios of every subject, with one more fault, setting or switched-off rule.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain, Setting } from '#model/protocol.ts';
import { printPlan } from '#model/text.ts';
import {
  describeFailure,
  excusedByMistake,
  failuresOf,
  falseExcuses,
  hiddenViolations,
  withChange,
  withDataLoss,
  withEarlyRestart,
  withRandomFault,
  withUndoneFault,
  type TimedRun,
} from '#testing/checkers/fault-replays.ts';
import { sample, samplePairs } from '#testing/vitest/sample.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { plugins } from '#protocols/index.ts';

const RUNS_PER_SUBJECT = 4;

const failureTimes = new Map<TimedRun, number>();

function lastFailureIn(plugin: ProtocolPlugin, run: TimedRun): number {
  if (!failureTimes.has(run)) {
    const times = failuresOf(plugin, run).map(({ at }) => at ?? run.until);
    failureTimes.set(run, times.length === 0 ? run.until : Math.max(...times));
  }
  return failureTimes.get(run)!;
}

/** Calls `check` with runs that end shortly after their last failure, at the time `failsAt`. */
async function forFailingRuns(
  plugin: ProtocolPlugin,
  check: (run: TimedRun, failsAt: number, seed: number) => void,
): Promise<void> {
  const presets = plugin.scenarios.filter(({ violates }) => violates !== null);
  const candidates = fc.oneof(
    { weight: 3, arbitrary: fc.constantFrom(...(presets.length > 0 ? presets : plugin.scenarios)) },
    { weight: 1, arbitrary: fc.constantFrom(...plugin.scenarios) },
  );
  await fc.assert(
    fc.property(fc.noBias(candidates), fc.noBias(fc.nat()), (preset, seed) => {
      const failsAt = lastFailureIn(plugin, preset);
      check({ scenario: preset.scenario, until: failsAt + 100 }, failsAt, seed);
    }),
    { numRuns: RUNS_PER_SUBJECT, endOnFailure: true },
  );
}

const planOf = ({ scenario }: TimedRun): string =>
  `off: ${scenario.off.join()}\n${JSON.stringify(scenario.config)}\n${printPlan(scenario.plan)}`;

const subjects = plugins.map(({ name, load }) => [name, load] as const);

const names = plugins.map(({ name }) => name);
const isSampled = samplePairs('causes', names, ['undone fault', 'random fault', 'data loss'], 10);
const subjectsFor = (check: Parameters<typeof isSampled>[1]) => subjects.filter(([name]) => isSampled(name, check));

sweep(subjectsFor('undone fault'))('%s: a fault that loses nothing excuses nothing', async (_name, load) => {
  const plugin = await load();
  await forFailingRuns(plugin, (run, failsAt, seed) => {
    const { faulty, plain } = withUndoneFault(run, failsAt, seed);
    const violated = failuresOf(plugin, plain).flatMap(({ name, state }) => (state === 'violated' ? [name] : []));
    const excused = failuresOf(plugin, faulty).filter(
      ({ name, state }) => state !== 'violated' && violated.includes(name),
    );
    expect(excused.map(describeFailure), planOf(faulty)).toEqual([]);

    const restarted = withEarlyRestart(run, seed);
    const blamed = failuresOf(plugin, restarted).filter(
      ({ exemption }) => exemption?.at === 0 && exemption.node !== null,
    );
    expect(blamed.map(describeFailure), planOf(restarted)).toEqual([]);
  });
});

sweep(subjectsFor('random fault'))(
  '%s: a failure that remains without a fault is not excused by it',
  async (_name, load) => {
    const plugin = await load();
    await forFailingRuns(plugin, (run, failsAt, seed) => {
      const faulty = withRandomFault(run, failsAt, seed);
      expect(falseExcuses(plugin, faulty).map(describeFailure), planOf(faulty)).toEqual([]);
    });
  },
);

const SLOW = { tags: 'slow' } as const;

/** Up to `count` different items, chosen with the seed of the property tests. */
async function someOf<T>(items: readonly T[], count: number): Promise<readonly T[]> {
  const length = Math.min(count, items.length);
  const subsets = fc.shuffledSubarray([...items], { minLength: length, maxLength: length });
  return (await fc.sample(fc.noBias(subsets), { numRuns: 1 }))[0]!;
}

/** The run up to shortly after its first violation; none if it has no violation. */
function untilViolation(plugin: ProtocolPlugin, run: TimedRun) {
  const times = failuresOf(plugin, run).flatMap(({ state, at }) => (state === 'violated' ? (at ?? []) : []));
  const failsAt = Math.min(...times);
  return times.length === 0 ? [] : [{ scenario: run.scenario, until: failsAt + 50, failsAt }];
}

/** Runs that violate a property because a rule is off. Random tests make up for a lack of such scenarios. */
async function runsWithoutRule(plugin: ProtocolPlugin, count: number) {
  const presets = plugin.scenarios.filter(({ violates, scenario }) => violates !== null && scenario.off.length > 0);
  const runs = (await someOf(presets, count)).flatMap((preset) => untilViolation(plugin, preset));
  const randomTest = await plugin.randomTests();
  for (let seed = 0; runs.length < count && seed < 4 * count; seed++)
    runs.push(...untilViolation(plugin, randomTest(seed, [plugin.rules[seed % plugin.rules.length]!.id])));
  expect(runs.length).toBeGreaterThan(0);
  return runs;
}

const losing = subjectsFor('data loss');

test.each(losing)('%s: a loss of data does not excuse a violation that happens anyway', SLOW, async (_name, load) => {
  const plugin = await load();
  // With all rules on, nothing but the run's state shows that the disk is a bystander.
  const intact = plugin.scenarios.filter(({ violates, scenario }) => violates !== null && scenario.off.length === 0);
  const runs = [...intact.flatMap((preset) => untilViolation(plugin, preset)), ...(await runsWithoutRule(plugin, 3))];
  const servers = await Promise.all(runs.map((run) => someOf(run.scenario.servers, 5)));
  const cases = runs.flatMap((run, index) => servers[index]!.map((server) => ({ run, server })));
  const seeds = await fc.sample(fc.noBias(fc.nat()), { numRuns: cases.length });
  for (const [index, { run, server }] of cases.entries()) {
    const { faulty, plain } = withDataLoss(run, run.failsAt, server, seeds[index]!);
    const hidden = hiddenViolations(plugin, faulty, () => failuresOf(plugin, plain));
    expect(hidden.map(describeFailure), planOf(faulty)).toEqual([]);
  }
});

/** The subjects that excuse failures by a setting or a circumstance, with the number of runs that each test may use. */
const RUNS_WITH_OWN_EXEMPTIONS: { readonly [subject: string]: number } = {
  ring: 120,
  'two-phase': 60,
  'three-phase': 150,
  'primary-backup': 200,
  'multi-primary': 100,
  recovery: 100,
  balancer: 20,
  'consul-lock': 10,
  'row-lock': 40,
  store: 15,
  'file-store': 15,
};
const exempting = subjects.filter(([name]) => name in RUNS_WITH_OWN_EXEMPTIONS);

function valuesOf(setting: Setting): readonly Plain[] {
  if (setting.kind === 'number') return setting.key.endsWith('Quorum') ? [1] : [];
  return setting.kind === 'switch' ? [true, false] : setting.kind === 'choice' ? setting.options : [];
}

const bySetting = sample('excusing settings', exempting, { oneIn: 4 });

test.each(bySetting)('%s: a setting does not excuse a violation that happens without it', SLOW, async (name, load) => {
  const plugin = await load();
  const count = RUNS_WITH_OWN_EXEMPTIONS[name]!;
  const cases = (await runsWithoutRule(plugin, Math.min(20, Math.ceil(count / 6)))).flatMap((run) =>
    plugin.protocol.settings.flatMap((setting) => {
      const { config } = run.scenario;
      const others = valuesOf(setting).filter((value) => value !== (config[setting.key] ?? setting.value));
      return others.map((value) => ({
        run,
        changed: withChange(run, { config: { ...config, [setting.key]: value } }),
      }));
    }),
  );
  for (const { run, changed } of await someOf(cases, count)) {
    const hidden = hiddenViolations(plugin, changed, () => failuresOf(plugin, run));
    expect(hidden.map(describeFailure), planOf(changed)).toEqual([]);
  }
});

const byRule = sample('excused rules', exempting, { oneIn: 4 });

test.each(byRule)('%s: a setting does not excuse what a switched-off rule causes', SLOW, async (name, load) => {
  const plugin = await load();
  const runs = plugin.scenarios.flatMap((preset) => plugin.rules.map(({ id }) => withChange(preset, { off: [id] })));
  for (const run of await someOf(runs, RUNS_WITH_OWN_EXEMPTIONS[name]!))
    expect(excusedByMistake(plugin, run).map(describeFailure), planOf(run)).toEqual([]);
});
