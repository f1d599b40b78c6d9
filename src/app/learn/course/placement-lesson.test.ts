import { expect, test } from 'vitest';
import { openFragment } from '#app/site/address/address.ts';
import { StatsCalculator } from '#placement/lab/stats.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { lessonFigureOf } from './placement-figure.ts';
import { placementLesson, placementLessonLink } from './placement-status.ts';
import { LESSON_PLAN, movedBy, optionsTrueOf, PLACEMENT_OPTIONS, placementKey } from './placement-lesson.ts';

test('exactly one option comes true when the fifth node joins', () => {
  const { options, right } = placementKey('en');
  expect(optionsTrueOf(movedBy(LESSON_PLAN))).toEqual([right]);
  expect(options[right]).toBe('Ring 20%, mod N 80%');
});

test.each([
  ['lesson=adding-a-node', 'question', null],
  ['lesson=adding-a-node.task-0', 'task', null],
  ['lesson=adding-a-node.answer-2.task-1&hide=why', 'result', 2],
])('#%s opens the right step and survives a round trip', async (fragment, step, answer) => {
  await openFragment(await idleLab(raft, raft.scenarios[0]!.scenario), plugins, `#${fragment}`);
  expect(placementLesson.getState()).toMatchObject({ step, answer });
  expect(placementLessonLink(placementLesson.getState()!)).toBe(fragment);
});

test('each option comes true in its alternative plan', () => {
  for (const [option, { rightWith }] of PLACEMENT_OPTIONS.entries())
    if (rightWith !== undefined) expect(optionsTrueOf(movedBy(rightWith))).toEqual([option]);
});

test('the picture shows one arc with four keys moving on the ring, and sixteen keys moving with mod N', () => {
  const question = { plan: LESSON_PLAN, at: 1, follow: null };
  const paneStats = new StatsCalculator(() => 0).computeStats(question);
  const { ring, modulo } = lessonFigureOf({ question, paneStats }, 'en')!;
  expect(ring.arcs.flatMap(({ move }) => move ?? [])).toEqual([{ from: 'a4', to: 'a5' }]);
  expect([ring.change!.count, modulo.change!.count]).toEqual(['4 of 20', '16 of 20']);
  const states = modulo.seats.flatMap(({ keys }) => keys.map(({ state }) => state));
  const count = (wanted: string): number => states.filter((state) => state === wanted).length;
  expect(['stored', 'coming'].map(count)).toEqual([4, 16]);
});
