/**
 * Clicks seeded runs in the stories of the core subjects, and repeats their steps unchanged, as a plan, with one step
 * deleted, and in a cluster of another size.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { carryOver } from '#app/play/repeat/carry-over.ts';
import { clicksOf } from '#app/play/repeat/clicks.ts';
import type { Setup } from '#app/play/repeat/counterpart.ts';
import { planOf } from '#app/play/steps/plan-text.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Repeated } from '#app/run/steps.ts';
import { linesOf } from '#app/share/step-lines.ts';
import { checksum } from '#kernel/replay.ts';
import { plugins } from '#protocols/index.ts';
import { withSize } from '#testing/app/resized.ts';
import { sample } from '#testing/vitest/sample.ts';
import { clickedRun } from './clicked-run.ts';
import { keepsMeaning } from './meaning.ts';

const FIRST_SEED = Number(process.env['LAB_STEPS_SEED'] ?? 101);
const SEEDS = Array.from({ length: 25 }, (_, index) => FIRST_SEED + index);
/** The shares reuse the runs of the tests before them, and need this long only if they run alone. */
const ALL_RUNS_MS = 600_000;

const ALL_CASES = ['raft', 'paxos', 'zab', 'two-phase', 'ring'].flatMap((subject) =>
  [3, 5].flatMap((size) =>
    SEEDS.map((seed) => ({ name: `${subject}, ${size} servers, seed ${seed}`, subject, size, seed })),
  ),
);
const CASES = sample('clicked runs', ALL_CASES, { oneIn: 5, groups: ({ subject, size }) => [`${subject} ${size}`] });

type Case = (typeof ALL_CASES)[number];

interface Measured {
  readonly run: Branch;
  readonly isPlanExact: boolean;
  readonly resized: readonly { readonly outcome: Repeated; readonly isSame: boolean }[];
}

const measured = new Map<Case, Measured>();

async function measure(one: Case): Promise<Measured> {
  if (measured.has(one)) return measured.get(one)!;
  const { subject, size, seed } = one;
  const plugin = await plugins.find(({ name }) => name === subject)!.load();
  const stories = plugin.scenarios.filter(({ isStory }) => isStory);
  const story = stories[seed % stories.length]!;
  const setupWith = async (servers: number): Promise<Setup> => {
    const scenario = await withSize(plugin, story.scenario, servers);
    if (!('servers' in scenario)) throw new Error(scenario.en);
    return { plugin, scenario };
  };
  const run = await clickedRun(await setupWith(size), story.id, seed + 1_000 * size);
  const other = await setupWith(size === 3 ? 5 : 3);
  const { repeated, moments } = await carryOver(run, other);
  const resized = repeated.map((outcome) => ({ outcome, isSame: keepsMeaning(run, { ...other, moments }, outcome) }));
  measured.set(one, { run, resized, isPlanExact: (await planOf(run)).isExact });
  return measured.get(one)!;
}

async function measureAll(cases: readonly Case[]): Promise<readonly Measured[]> {
  const all: Measured[] = [];
  for (const one of cases) all.push(await measure(one));
  return all;
}

/** The notes on waiting and on keys do not say that a target has changed. */
function isExplained({ miss, notes }: Repeated): boolean {
  return miss !== null || notes.some(({ kind }) => kind !== 'waited' && kind !== 'keys');
}

const textOf = ({ step }: Repeated): string => `${step.at}ms ${linesOf(step).join('; ')}`;

test.each(CASES)('$name: unchanged steps give the same run, and no step changes silently', async (one) => {
  const { run, resized } = await measure(one);
  const same = await carryOver(run, run);
  expect(same.trace.script).toEqual(run.script);
  expect(checksum(same.moments.at(-1)!.world)).toBe(checksum(run.moments.at(-1)!.world));
  expect(same.repeated.filter(isExplained).map(textOf)).toEqual([]);

  const silent = resized.filter(({ outcome, isSame }) => !isSame && !isExplained(outcome));
  expect(silent.map(({ outcome }) => textOf(outcome))).toEqual([]);

  const { repeated, moments } = await carryOver(run, run, { steps: clicksOf(run).slice(1) });
  const changed = repeated.filter((outcome) => !keepsMeaning(run, { ...run, moments }, outcome));
  expect(changed.filter((outcome) => !isExplained(outcome)).map(textOf)).toEqual([]);
});

test('at least 99 of 100 copied plans give the same run', { timeout: ALL_RUNS_MS }, async ({ annotate }) => {
  const runs = await measureAll(CASES);
  const exact = runs.filter(({ isPlanExact }) => isPlanExact).length;
  await annotate(`${exact} of ${runs.length} plans`);
  expect(exact / runs.length).toBeGreaterThanOrEqual(0.99);
});

test.for([
  { from: 3, to: 5, share: 0.85 },
  { from: 5, to: 3, share: 0.8 },
])(
  'from $from to $to servers, at least $share of the steps keep their meaning',
  { timeout: ALL_RUNS_MS },
  async ({ from, share }, { annotate }) => {
    const steps = (await measureAll(CASES.filter(({ size }) => size === from))).flatMap(({ resized }) => resized);
    const same = steps.filter(({ isSame }) => isSame).length;
    await annotate(`${same} of ${steps.length} steps`);
    expect(same / steps.length).toBeGreaterThanOrEqual(share);
  },
);

test('a slow server whose fault shrinks to one link is noted', async () => {
  const { resized } = await measure({ name: '', subject: 'raft', size: 3, seed: 320 });
  const { outcome } = resized.find((one) => one.outcome.choices[0]?.type === 'slow')!;
  expect(outcome.notes).toContainEqual({ kind: 'one-link' });
});

test('a slow server whose fault spreads to its new side is noted', async () => {
  const { resized } = await measure({ name: '', subject: 'paxos', size: 3, seed: 521 });
  const { outcome } = resized.find((one) => one.outcome.choices[0]?.type === 'slow')!;
  expect(outcome.notes).toContainEqual({ kind: 'several-servers' });
});

test('a drawn line that cuts off the clients also does so in a larger cluster', async () => {
  const { resized } = await measure({ name: '', subject: 'paxos', size: 3, seed: 521 });
  const { outcome } = resized.find((one) => textOf(one.outcome) === '420ms cut n2-n3,n1-c1,n1-c2')!;
  expect(outcome.choices[0]).toMatchObject({ groups: expect.arrayContaining([['n1'], ['c1', 'c2']]) });
});
