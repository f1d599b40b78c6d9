/** Tests every forecast of two-phase commit's outlook against what really happens. */
import { describe, expect, test } from 'vitest';
import { presetNamed } from '#model/scenario-preset.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import type { ServerState } from '#protocols/two-phase/node/state.ts';
import { commitsEverywhere, twoPhaseSchedules } from '#testing/generators/commit-schedules.ts';
import { checkOutlooks, type Future } from '#testing/narration/outlook-check.ts';
import { tell } from '#testing/narration/story.ts';
import { twoPhaseOutlook, type TwoPhaseExpectation } from './outlook.ts';

const PATIENCE_MS = 6_000;
const KINDS = ['blocked', 'decides-abort', 'finishes', 'gives-up', 'no-transaction', 'recovers', 'transaction'];

function comesTrue(expects: TwoPhaseExpectation, future: Future<ServerState>): boolean {
  if (expects.kind === 'transaction') return commitsEverywhere(future, /^decides-commit$/, 4);
  if (expects.kind === 'no-transaction') return !commitsEverywhere(future, /^decides-commit$/, 2);
  const { kind, nodes, tid } = expects;
  const phases = () => nodes.map((node) => future.state(node).participating[tid]?.phase);
  const has = (note: RegExp) => future.has(note, nodes, (params) => params['tid'] === tid);
  if (kind === 'decides-abort') return future.wait(PATIENCE_MS, () => has(/^decides-abort/));
  if (kind === 'blocked') return !future.wait(2 * PATIENCE_MS, () => phases().some((phase) => phase !== 'prepared'));
  if (kind === 'recovers') {
    for (const node of nodes) future.do({ type: 'restart', node });
    return nodes.every((node) => future.has(/^inquires$/, [node], (params) => params['tid'] === tid));
  }
  const hasFinished = future.wait(PATIENCE_MS, () => phases().every((phase) => phase === undefined));
  return hasFinished && (kind === 'finishes' || !has(/^(commits|votes-yes)$/));
}

const outlook = (world: World, scenario: Scenario) => twoPhaseOutlook(world, scenario, 'en');

test('no forecast is false in 25 random schedules', () => {
  const { tested, wrong } = checkOutlooks(twoPhase, twoPhaseSchedules(25), outlook, comesTrue);
  expect(wrong).toEqual([]);
  expect(Object.keys(tested).length).toBeGreaterThan(3);
});

test.each([0, 250])('no forecast is false in the 250 schedules after seed %i', { tags: 'slow' }, (first) => {
  const { tested, wrong } = checkOutlooks(twoPhase, twoPhaseSchedules(250, first), outlook, comesTrue);
  expect(wrong).toEqual([]);
  expect(Object.keys(tested).toSorted()).toEqual(KINDS);
});

describe('when the coordinator crashes', () => {
  const { scenario } = presetNamed(twoPhase, 'all-or-nothing')!;
  const crashingAt = (time: number, config: Scenario['config'] = {}): Scenario => ({
    ...scenario,
    config,
    plan: [...scenario.plan, ...parsePlan(`${time}ms crash n1`)],
  });
  const outlookAt = async (time: number, config?: Scenario['config']) =>
    (await tell(twoPhase, crashingAt(time, config), time)).rounds.at(-1)!.outlook;

  test.each([
    [125, 'n2, n3 and n4 have not voted, and so can safely abort the transaction after a timeout.'],
    [
      135,
      'Prepare is already on its way to n2, n3 and n4. A participant that votes yes must then wait for the decision.',
    ],
    [145, 'n2, n3 and n4 voted yes and cannot learn the outcome, so they are blocked. x, y and z stay locked.'],
    [155, 'n2, n3 and n4 are in doubt, but can still learn the outcome.'],
    [165, 'No new transaction can start without n1.'],
  ])('at %i ms, the outlook is “%s”', async (time, text) => expect(await outlookAt(time)).toBe(text));

  test('there is no outlook with Paxos Commit', async () => {
    expect(await outlookAt(145, { paxosCommit: true })).toBeUndefined();
  });

  test('the simulation catches an outlook that overlooks the decision in flight', () => {
    const naive = (world: World, run: Scenario) => outlook({ ...world, packets: [] }, run);
    expect(checkOutlooks(twoPhase, [crashingAt(155)], naive, comesTrue).wrong).toEqual([
      expect.stringContaining('they are blocked'),
    ]);
  });
});
