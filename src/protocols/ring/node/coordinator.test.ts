import { expect, test } from 'vitest';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import ring from '#protocols/ring/index.ts';
import { answersTo, notesIn, presetOf, replayScenario, type ScenarioRun } from '#testing/runs/scenario-run.ts';
import type { NoteParams } from './notes.ts';

/** The replicas of x are n3, n4 and n5, followed by n1 and n2. Every message takes 10 ms. */
const STORY = presetOf(ring, 'clockwise-write');

function run(lines: string, config: Scenario['config'] = {}): ScenarioRun {
  return replayScenario({ ...ring, scenarios: [{ ...STORY, until: 1_500 }] }, STORY.id, {
    plan: parsePlan(lines.replaceAll('; ', '\n')),
    config: { ...STORY.scenario.config, writeQuorum: 3, sloppy: true, probeEvery: 20, ...config },
  });
}

const N4_RETURNS =
  '0ms crash n2,n4; 10ms request c1>n3 put x 1; 400ms crash n5; 500ms request c1>n3 put x 2; 530ms restart n4';

test.each([
  ['a replica and its fallback server', N4_RETURNS],
  ['a replica and a fallback server whose messages are duplicated', `0ms duplication 100%; ${N4_RETURNS}`],
  [
    'a replica and the coordinator that stands in for it',
    '0ms crash n3,n4,n5; 10ms request c1>n1 put x 2; 500ms restart n3',
  ],
])('%s count once, and the spare server stands in for another replica', (_title, plan) => {
  const result = run(plan);
  expect(result.violated).toEqual([]);
  expect(notesIn<NoteParams>()(result, 'fallback-reassigned')).toMatchObject([{ with: { node: 'n1', home: 'n5' } }]);
  expect(answersTo(ring, result, 'c1').at(-1)).toBe('put x 2 → null');
});

test('without distinctCopies they count twice, which violates WriteQuorum', () => {
  expect(run(N4_RETURNS, { distinctCopies: false }).violated).toEqual(['WriteQuorum']);
});

test('a confirmation from before the reassignment does not count for the new replica', () => {
  const result = run(N4_RETURNS);
  const { at } = notesIn<NoteParams>()(result, 'fallback-reassigned')[0]!;
  const { state } = result.moments.findLast(({ world }) => world.now === at)!.world.nodes['n3']!;
  const repliesTo = (home: string): boolean => {
    const message = { type: 'PutOk', op: 'c1.2', home };
    const [, effects] = ring.protocol.step(state, { type: 'message', from: 'n1', message, clock: at });
    return effects.some((effect) => effect.type === 'send' && effect.to === 'c1');
  };
  expect([repliesTo('n4'), repliesTo('n5')]).toEqual([false, true]);
});
