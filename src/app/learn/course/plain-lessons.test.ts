/**
 * Takes the lessons with the page's own buttons, and checks that they show nothing that they have not explained.
 *
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { playGuidedRun } from '#app/learn/guide/plain-run.ts';
import { solvedRun } from '#testing/narration/solved-guide.ts';
import type { Lab } from '#app/lab.ts';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { firstEvent } from '#app/run/first-event.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { transcribe } from '#testing/narration/guide-transcript.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { pressOn } from '#testing/narration/presses.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { screenTextSince } from '#testing/narration/screen-text.ts';
import { COURSE, lessonNamed, SHORT_COURSE, type Lesson, type LessonId } from './course.ts';
import type { LessonPlayer } from './lesson-player.ts';
import { lessonWithRun } from './lesson-run.ts';
import { openAlternative, openLesson } from '#app/learn/open/lesson.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { answerKey, prepareLesson } from './prepare.ts';

const LESSONS = SHORT_COURSE.filter(({ opens }) => opens !== null);
const MOST_PRESSES = 20;

const NEVER_SHOWN = {
  sessions: /\+c\d|session/i,
  'pre-votes': /pre-?(vote|candidate)/i,
  'operation ids': /\bc\d\.\d/,
  'the ring': /token|clockwise|replica after/,
  'background repair': /\bhint\b|handoff|gossip|read repair|anti-entropy|compare hashes/i,
};

/** The other lessons on protocols that have these extensions. */
const FURTHER_LESSONS = COURSE.filter(
  ({ core, opens }) => !core && /^(raft|ring|zab|sharded|multi-primary)\//.test(opens!),
);

/** The extensions that a lesson needs, and the words with which its first screen explains each. */
const EXPLAINED: { readonly [id in LessonId]?: { readonly [name in keyof typeof NEVER_SHOWN]?: string } } = {
  'duplicate-request': { sessions: 'a session, which is the entry “+c1”' },
  'partitioned-writes': { 'the ring': 'clockwise on a ring', 'background repair': 'keeps the write as a hint' },
  'last-ticket': { 'background repair': 'which is called anti-entropy' },
};

/** Each term, and the words with which the course introduces it. */
const TERMS: readonly (readonly [term: RegExp, introduction: string])[] = [
  [/\b[NRW]\b/, 'A write waits for W of them, and a read for R'],
  [/quorum/, 'Such a group is called a quorum'],
  [/replica/, 'servers, the replicas'],
  [/\bterm\b/, 'Each election starts a new numbered term'],
  [/candidate|majority/, 'needs a majority: more than half'],
  [/no-op/, 'an empty entry, a no-op'],
  [/ReadIndex/, 'ReadIndex, a read for which'],
  [/linearizable/, 'A read is linearizable if'],
  [/ballot|acceptor/, 'numbered attempts, called ballots'],
  [/\d:n\d/, 'Ballot 1:n1 is a number and'],
  [/\([12][ab]\)/, 'a request (1a, 2a) and a response (1b, 2b)'],
  [/\bACK\b/, 'an acknowledgement (ACK)'],
  [/in doubt/, 'They are “in doubt”'],
  [/[A-Z]_[A-Z]/, 'from each other (DECISION_REQ)'],
];

const straysIn = (screens: readonly string[]): readonly string[] =>
  Object.entries(NEVER_SHOWN).flatMap(([name, pattern]) => (screens.some((text) => pattern.test(text)) ? [name] : []));

/** The terms whose first screen does not introduce them. */
const unexplainedIn = (screens: readonly string[]): readonly string[] =>
  TERMS.filter(([term, words]) => screens.find((text) => term.test(text))?.includes(words) === false).map(
    ([term]) => term.source,
  );

/** The text of each press until the guide ends. A task that offered no button would leave the reader stuck. */
async function pressThrough(lab: Lab): Promise<readonly string[]> {
  const { store } = controllerOf(lab).guide!;
  const screens = [await screenTextSince(lab, 0)];
  while (store.getState().phase !== 'ended') {
    expect(screens.length).toBeLessThan(MOST_PRESSES);
    if (store.getState().phase === 'task') expect(store.getState().offers).not.toEqual([]);
    const { cursor } = lab.store.getState();
    await pressOn(lab);
    screens.push(await screenTextSince(lab, cursor));
  }
  return screens;
}

/** Includes the runs behind "See when this is right". */
async function take(lesson: Lesson): Promise<readonly string[]> {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario);
  await openLesson(lab, plugins, lesson);
  const player = controllerOf(lab).guide as LessonPlayer;
  const screens = [...(await pressThrough(lab)), player.lesson.why];
  for (const [option, { rightWith }] of player.lesson.guide.question.options.entries()) {
    if (rightWith === undefined) continue;
    await openAlternative(lab, player, option);
    screens.push(...(await pressThrough(lab)));
  }
  lab.dispose();
  return screens;
}

const taken = new Map<Lesson, readonly string[]>();

async function screensOf(lesson: Lesson): Promise<readonly string[]> {
  if (!taken.has(lesson)) taken.set(lesson, await take(lesson));
  return taken.get(lesson)!;
}

test.each(LESSONS)('$id shows nothing that the course leaves out', async (lesson) => {
  expect(straysIn(await screensOf(lesson))).toEqual([]);
});

test.each(FURTHER_LESSONS)('$id explains every extension that it shows', async (lesson) => {
  const screens = await take(lesson);
  const explained = EXPLAINED[lesson.id] ?? {};
  // Outside the hash ring, a token is a fencing token.
  const shown = straysIn(screens).filter((name) => name !== 'the ring' || lesson.opens!.startsWith('ring/'));
  expect(shown).toEqual(Object.keys(explained));
  for (const words of Object.values(explained)) expect(screens[0]).toContain(words);
  const { scenario } = await prepareLesson(plugins, lesson, 'en');
  if (scenario.protocol === 'ring') expect(scenario.config['tokens'], 'virtual nodes').toBe(1);
});

test('the short course introduces each term where it first appears', async () => {
  const course: string[] = [];
  for (const lesson of LESSONS) course.push(...(await screensOf(lesson)));
  expect(unexplainedIn(course)).toEqual([]);
  expect(TERMS.filter(([term]) => !course.some((text) => term.test(text)))).toEqual([]);
});

test('the checks catch the original runs, and a lesson that is taken too early', async () => {
  const original = (id: string) => take({ ...lessonNamed(id)!, plain: undefined });
  const majority = await original('majority');
  expect(straysIn(majority)).toEqual(['sessions', 'pre-votes']);
  expect(unexplainedIn(majority)).toContain('candidate|majority');
  expect(straysIn(await original('acknowledged-write'))).toEqual(['the ring', 'background repair']);
});

test('the cut-off leader in Raft’s menu is as plain as the course', async () => {
  const preset = presetOf(raft, 'minority-leader');
  const lab = await idleLab(raft, preset.scenario);
  await beginScenario(lab, raft, preset);
  expect(straysIn(await pressThrough(lab))).toEqual([]);
  lab.dispose();
});

test.each(COURSE.filter(({ plain }) => plain))(
  'the original run of $id keeps its stops and its answer',
  async (outline) => {
    const lesson = await prepareLesson(plugins, outline, 'en');
    const original = await prepareLesson(plugins, { ...outline, plain: undefined }, 'en');
    const { plugin, guide, scenario } = original;
    expect(transcribe(plugin, original, guide).faults).toEqual([]);
    expect(answerKey(original).right).toBe(answerKey(lesson).right);
    const handedIn = solvedRun(plugin, original, guide).scenario;
    expect(await lessonWithRun(lesson, handedIn)).toMatchObject({ scenario, guide });
    expect(await lessonWithRun(lesson, { ...handedIn, seed: 99 })).toBeNull();
  },
);

test.each([
  ['majority', 'reply c1.1 ok', 'note append-accepted n5 matchIndex=2'],
  ['paused-leader', 'note newer-term n1', 'note append-refused-old-term from=n1'],
])('as a caption of %s says, “%s” precedes any “%s”', async (id, first, second) => {
  const lesson = await prepareLesson(plugins, lessonNamed(id)!, 'en');
  const { plugin, guide } = lesson;
  const trace = solvedRun(plugin, lesson, guide);
  const run = runToEnd(playGuidedRun({ plugin, trace, until: Infinity, violates: null }));
  const eventOf = (goal: string) => firstEvent(run, goal, 0, trace.length) ?? Infinity;
  expect(eventOf(first)).toBeLessThan(eventOf(second));
});
