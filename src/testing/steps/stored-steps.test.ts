/**
 * Clicks 100 seeded runs, and checks that their stored steps rebuild them, survive other sizes and fit in a link.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { setupAfter, type Changed } from '#app/play/compare/changed-setup.ts';
import { resizeRun } from '#app/play/compare/resize-run.ts';
import { realise } from '#app/play/repeat/realise.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { foundersOf } from '#app/play/start/founders.ts';
import { cutAfter } from '#app/run/branch.ts';
import { encodeLink } from '#app/share/codec.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import { signature } from '#app/share/signature.ts';
import { sharedRun } from '#app/site/address/address.ts';
import { plugins } from '#protocols/index.ts';
import { branchOf, listedRows } from '#testing/app/edited-steps.ts';
import { goTo } from '#testing/app/idle-lab.ts';
import { Draws } from '#testing/generators/fault-schedules.ts';
import { sample } from '#testing/vitest/sample.ts';
import { openLinkOf } from '#testing/walk/walker.ts';
import { clickAround, clickedLab } from './clicked-run.ts';

const FIRST_SEED = Number(process.env['LAB_STEPS_SEED'] ?? 7_001);
const ALL_CASES = ['raft', 'paxos', 'zab', 'two-phase', 'ring'].flatMap((subject) =>
  Array.from({ length: 20 }, (_, index) => ({
    name: `${subject}, seed ${FIRST_SEED + index}`,
    subject,
    seed: FIRST_SEED + index,
  })),
);
const CASES = sample('stored steps', ALL_CASES, { oneIn: 10, groups: ({ subject }) => [subject] });

/** By how much the steps lengthen the run's link. */
async function measureGrowth(lab: Lab): Promise<number> {
  const shared = sharedRun(lab);
  const lengthOf = async (steps: typeof shared.steps) =>
    (await encodeLink(branchOf(lab).plugin, { ...shared, steps })).fragment.length;
  return (await lengthOf(shared.steps)) / (await lengthOf(undefined)) - 1;
}

/** The steps go through JSON, and the run is built from them alone. */
async function expectRealised(lab: Lab): Promise<void> {
  const { branch } = lab.store.getState();
  const setup = (await setupAfter(lab.store.getState(), {})) as Changed;
  const { trace, moments } = await realise(branch, setup, JSON.parse(JSON.stringify(setup.wanted)));
  expect(trace).toEqual(lab.trace());
  expect(signature(moments.at(-1)!.world)).toBe(signature(branch.moments.at(-1)!.world));
}

type Case = (typeof ALL_CASES)[number];

/** `drawSize` gives the sizes to try, which are never the story's own. */
async function click({ subject, seed }: Case): Promise<{ lab: Lab; size: number; drawSize: () => number }> {
  const plugin = await plugins.find(({ name }) => name === subject)!.load();
  const stories = plugin.scenarios.filter(({ isStory }) => isStory);
  const { scenario, id } = stories[seed % stories.length]!;
  const draws = new Draws(seed);
  const size = foundersOf(plugin, scenario).length;
  const drawSize = (): number => draws.pick([1, 2, 3, 4, 5, 6, 7].filter((one) => one !== size));
  return { lab: await clickedLab({ plugin, scenario }, id, seed), size, drawSize };
}

const growthWhenResized = new Map<Case, number>();

test.each(CASES)('$name: the steps rebuild the run, whichever sizes come between', async (one) => {
  const { lab: first, size, drawSize } = await click(one);
  const original = branchOf(first);
  const { world: end } = original.moments.at(-1)!;
  await expectRealised(first);
  expect(await measureGrowth(first)).toBeLessThanOrEqual(0.15);

  await resizeRun(first, drawSize());
  growthWhenResized.set(one, await measureGrowth(first));
  await resizeRun(first, drawSize());
  const lab = await openLinkOf(first, true);
  expect([branchOf(lab).steps!.list, listedRows(lab)]).toEqual([branchOf(first).steps!.list, listedRows(first)]);
  for (const next of [drawSize(), size]) await resizeRun(lab, next);
  await goTo(lab, end.now);
  const again = cutAfter(branchOf(lab), end.seq);
  expect(findDifference(original.plugin.protocol, again.scenario, original.scenario)).toBeNull();
  expect([branchOf(lab).script, stepsOf(again)]).toEqual([original.script, stepsOf(original)]);
  expect(signature(again.moments.at(-1)!.world)).toBe(signature(end));

  await resizeRun(lab, size + 2);
  await clickAround(lab, one.seed + 1);
  await expectRealised(lab);
});

// A much smaller cluster leaves out steps, lines and disks. Only the steps still have those, so some links grow by more.
test('after a resize, the steps lengthen the median link by at most 25%', async ({ annotate }) => {
  for (const one of CASES.filter((other) => !growthWhenResized.has(other))) {
    const { lab, drawSize } = await click(one);
    await resizeRun(lab, drawSize());
    growthWhenResized.set(one, await measureGrowth(lab));
  }
  const sorted = [...growthWhenResized.values()].toSorted((a, b) => a - b);
  await annotate(sorted.map((share) => share.toFixed(2)).join(' '));
  expect(sorted[sorted.length >> 1]).toBeLessThanOrEqual(0.25);
});
