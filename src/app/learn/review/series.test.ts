import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { COURSE } from '#app/learn/course/course.ts';
import { progressOf } from '#app/learn/course/progress.ts';
import { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { plugins } from '#protocols/index.ts';
import ring from '#protocols/ring/index.ts';
import { askAboutLessons, askAboutScenario, askNext } from './series.ts';

const lesson = COURSE[0]!;
let lab: Lab;
const player = () => controllerOf(lab).guide!;

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  const idle = { ...ring.scenarios[0]!.scenario, plan: [] };
  lab = new Lab(async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }), ring, idle, {});
});
afterEach(() => {
  player()?.end();
  lab.dispose();
  vi.unstubAllGlobals();
});

test('a round has three questions, and only answers to due questions count as reviews', async () => {
  const progress = progressOf(lab);
  const count = () => progress.store.getState().reviews[lesson.id]?.[1];
  progress.ended(lesson.id, 0);
  await askAboutLessons(lab, plugins, [lesson, lesson, lesson, lesson], 10);
  expect(count()).toBe(undefined);
  for (const next of ['review', 'review', '#learn']) {
    player().answer(0);
    expect([count(), player().guide.end.next[0]!.opens]).toEqual([1, next]);
    await askNext(lab);
  }
});

test.each([
  ['No question could be generated', () => askAboutScenario(lab, 10)],
  [
    'could not be loaded',
    () => askAboutLessons(lab, [{ name: 'ring', load: () => Promise.reject(new Error('offline')) }], [lesson], 10),
  ],
])('%s: the error is shown, and the run is unchanged', async (title, ask) => {
  const before = lab.store.getState().branch;
  await ask();
  const { branch, problem, fetching } = lab.store.getState();
  expect([branch === before, fetching, problem?.title]).toEqual([true, null, expect.stringContaining(title)]);
});
