/** Changes the language while a guide, a lesson, a challenge, a review question or a problem is on screen. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openFragment } from '#app/site/address/address.ts';
import { translatorBetween } from '#app/learn/guide/translate-captions.ts';
import type { GuidePlayer } from '#app/learn/guide/guide-player.ts';
import { Lab } from '#app/lab.ts';
import { askAboutLessons } from '#app/learn/review/series.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { VIOLATIONS } from '#app/tool-pages/rule-lab/violations.ts';
import { watchViolation } from '#app/tool-pages/rule-lab/watch.ts';
import { provideTranslations } from '#app/screen/languages.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import type { Guide } from '#model/story/guide.ts';
import type { Language } from '#model/language.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { pressOn } from '#testing/narration/presses.ts';
import { MARKED, markedTranslation } from '#testing/languages/pseudo-language.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { COURSE } from './course.ts';
import type { LessonPlayer } from './lesson-player.ts';

const PATIENCE = { timeout: 20_000, interval: 5 };
let lab: Lab;
const player = () => controllerOf(lab).guide as GuidePlayer;

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', (tick: FrameRequestCallback) => setTimeout(() => tick(performance.now())));
  provideTranslations({ [MARKED]: async () => markedTranslation });
  const { scenario } = raft.scenarios[0]!;
  lab = new Lab(async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }), raft, scenario, {});
});
afterEach(async () => {
  player()?.end();
  lab.dispose();
  await new Promise((resolve) => setTimeout(resolve)); // Wait for the last frame.
  provideTranslations({});
  vi.unstubAllGlobals();
});

async function switchGuideTo(language: Language): Promise<void> {
  const { guide } = player();
  lab.setPreferences({ language });
  await vi.waitFor(() => expect(player().guide).not.toBe(guide), PATIENCE);
}

async function goToStep(step: number): Promise<void> {
  while (player().store.getState().step < step) await pressOn(lab);
}

sweep([
  ['a lesson', () => openFragment(lab, plugins, '#lesson=no-vote')],
  ['a written guide', () => openFragment(lab, plugins, `#/raft/${raft.scenarios[0]!.id}`)],
  ['a generated guide', () => watchViolation(lab, plugins, raft, VIOLATIONS[0]!)],
  ['a review question', () => askAboutLessons(lab, plugins, [COURSE[0]!], 10)],
] as const)('%s changes its language and keeps its place', async (_name, open) => {
  await open();
  await vi.waitFor(() => expect(player().marks).toBeDefined(), PATIENCE);
  await goToStep(1);
  const [english, { branch, cursor }] = [player().store.getState(), lab.store.getState()];
  await switchGuideTo(MARKED);
  const { say, hint, question, step } = player().store.getState();
  const { shown } = player().caption;
  expect(
    [say || hint, shown.say || shown.hint, question?.ask ?? (say || hint)].filter((text) => !text.includes('⟦')),
  ).toEqual([]);
  expect([step, lab.store.getState().cursor, lab.store.getState().branch === branch]).toEqual([1, cursor, true]);
  await switchGuideTo('en');
  expect(player().store.getState()).toEqual(english);
  await switchGuideTo(MARKED);
  do await pressOn(lab);
  while (!player().isAtCaption || player().store.getState().say === '');
  expect(player().store.getState().say).toContain('⟦');
});

test('the title and the options of a lesson change their language', async () => {
  await openFragment(lab, plugins, '#lesson=no-vote&hide=why');
  const { title, key } = (player() as LessonPlayer).lesson;
  await switchGuideTo(MARKED);
  expect((player() as LessonPlayer).lesson).toMatchObject({
    title: `⟦${title}⟧`,
    hideWhy: true,
    key: { ask: `⟦${key.ask}⟧`, right: key.right },
  });
});

test('a challenge and the problem with a link change their language', async () => {
  await openFragment(lab, plugins, '#challenge=first-leader&s=1.AAAA');
  const texts = () => [controllerOf(lab).exercise!.exercise.task, lab.store.getState().problem!.title];
  const english = texts();
  lab.setPreferences({ language: MARKED });
  await lab.screen.comingLanguage;
  expect(texts()).toEqual(english.map((text) => `⟦${text}⟧`));
});

test('a translated caption keeps the names of its nodes, in the order of the new language', () => {
  const guide = (...saw: readonly string[]): Guide => ({ stops: [], tasks: [], end: { saw, next: [] } });
  const translate = translatorBetween(
    guide('{node} asks {others} (again).'),
    guide('{others} 再次收到 {node} 的请求。'),
  );
  expect(translate('n1 asks n2,n3 (again).')).toBe('n2,n3 再次收到 n1 的请求。');
  expect(translate('The leader asks n2 (again).')).toBe('The leader asks n2 (again).');
});
