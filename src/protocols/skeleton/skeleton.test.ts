/**
 * The tests that every protocol needs: its scenarios end as described, switching off a rule causes a violation, and all
 * properties hold under random faults.
 */
import { searchViolation, setupFor } from '#checks/explore/plugin/find.ts';
import { consecutiveSeeds, expectSafe } from '#testing/checkers/random-checks.ts';
import { expectVerdict, replayScenario } from '#testing/runs/scenario-run.ts';
import { tellScenario } from '#testing/narration/story.ts';
import { expect, test } from 'vitest';
import skeleton from './index.ts';
import type { ServerState } from './node/state.ts';

const deliveredBy = (run: ReturnType<typeof replayScenario>, node: string) =>
  (run.world.nodes[node]!.state as ServerState | null)?.delivered.map(({ text }) => text);

test.each(skeleton.scenarios.map(({ id }) => id))('%s ends as described', (id) => {
  expectVerdict(skeleton, id, replayScenario(skeleton, id));
});

test('a message survives the crash of its first server', () => {
  const run = replayScenario(skeleton, 'sender-crashes');
  expect([deliveredBy(run, 'n1'), deliveredBy(run, 'n2'), deliveredBy(run, 'n3')]).toEqual([
    undefined,
    ['tea'],
    ['tea'],
  ]);
});

test('servers that deliver in the same round share a sentence', async () => {
  const { rounds } = await tellScenario(skeleton, 'first-message');
  expect(rounds.map(({ text }) => text)).toEqual([
    'n1 delivers “tea”.',
    'n2 and n3 deliver “tea”. c1 learns that its request “say tea” succeeded.',
  ]);
});

test('model checking finds a violation only when the rule is off', { tags: 'slow' }, () => {
  expect(searchViolation(skeleton, 'deliver-once', 20_000)?.verdict).toMatchObject({ property: 'NoDuplication' });
  const setup = setupFor(skeleton, ['deliver-once']);
  const kept = { ...setup, scenario: { ...setup.scenario, off: [] } };
  expect(searchViolation(skeleton, 'deliver-once', 20_000, kept)).toBeNull();
});

test('under random faults, no property is violated and nothing throws', { tags: 'slow' }, async () => {
  const randomTests = await skeleton.randomTests();
  for (const seed of consecutiveSeeds(20)) expectSafe(skeleton, randomTests(seed, []), seed);
});
