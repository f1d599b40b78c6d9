/** Tests every forecast of three-phase commit's outlook against what really happens. */
import { expect, test } from 'vitest';
import { presetNamed } from '#model/scenario-preset.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import threePhase from '#protocols/three-phase/index.ts';
import type { SiteState } from '#protocols/three-phase/node/state.ts';
import { commitsEverywhere, threePhaseSchedules } from '#testing/generators/commit-schedules.ts';
import { checkOutlooks, type Future } from '#testing/narration/outlook-check.ts';
import { threePhaseOutlook, type ThreePhaseExpectation } from './outlook.ts';

const PATIENCE_MS = 5_000;
const COMMITS = /^(all-acknowledged|quorum-acknowledged|commits|tr2-commit)$/;

function comesTrue(expects: ThreePhaseExpectation, future: Future<SiteState>): boolean {
  if (expects.kind === 'transaction') return commitsEverywhere(future, COMMITS, 3);
  if (expects.kind === 'no-transaction') return !commitsEverywhere(future, COMMITS, 1);
  const { kind, nodes, tid } = expects;
  const hasDecided = (node: string) => future.state(node).live[tid] === undefined;
  if (kind === 'decides') return future.wait(2 * PATIENCE_MS, () => nodes.every(hasDecided));
  return !future.wait(PATIENCE_MS, () => nodes.some(hasDecided));
}

const outlook = (world: World, scenario: Scenario) => threePhaseOutlook(world, scenario, 'en');

test('no forecast is false in 25 random schedules', () => {
  const { tested, wrong } = checkOutlooks(threePhase, threePhaseSchedules(25), outlook, comesTrue);
  expect(wrong).toEqual([]);
  expect(tested['decides']).toBeGreaterThan(3);
});

test.each([0, 250])('no forecast is false in the 250 schedules after seed %i', { tags: 'slow' }, (first) => {
  const { tested, wrong } = checkOutlooks(threePhase, threePhaseSchedules(250, first), outlook, comesTrue);
  expect(wrong).toEqual([]);
  expect(Object.keys(tested).toSorted()).toEqual(['blocked', 'decides', 'no-transaction', 'transaction']);
});

test('the simulation catches an outlook that overlooks a partition', () => {
  const { scenario } = presetNamed(threePhase, 'split-e3pc')!;
  const naive = (world: World, run: Scenario) => outlook({ ...world, links: {} }, run);
  const split = { ...scenario, plan: scenario.plan.filter(([, { type }]) => type !== 'slow' && type !== 'heal') };
  expect(checkOutlooks(threePhase, [split], outlook, comesTrue).wrong).toEqual([]);
  expect(checkOutlooks(threePhase, [split], naive, comesTrue).wrong).toHaveLength(1);
});
