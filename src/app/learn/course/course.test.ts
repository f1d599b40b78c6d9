/** Plays every lesson. `testdata/lessons.txt` records each caption and its event; review it after a change. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { countWords, isUnspaced } from '#base/prose.ts';
import { runToEnd } from '#base/run-to-end.ts';
import type { Guide, Question } from '#model/story/guide.ts';
import { LANGUAGES } from '#testing/languages/languages.ts';
import type { Scenario, Trace } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { transcribe } from '#testing/narration/guide-transcript.ts';
import { cutAfter, firstBranch } from '#app/run/branch.ts';
import { lookAhead } from '#app/learn/guide/look-ahead.ts';
import { playGuidedRun } from '#app/learn/guide/plain-run.ts';
import { advance, STOP_TIMEOUT_MS, stopsAhead } from '#app/learn/guide/stops-ahead.ts';
import { solvedRun } from '#testing/narration/solved-guide.ts';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { sample } from '#testing/vitest/sample.ts';
import { alternativeOf } from './alternative.ts';
import { COURSE } from './course.ts';
import { isRunOf, reachesEnd } from './lesson-run.ts';
import { answerKey, prepareLesson, type PreparedLesson } from './prepare.ts';
import { courseStrings } from './strings/en.ts';

const lessons = await Promise.all(
  COURSE.filter(({ opens }) => opens !== null).map((lesson) => prepareLesson(plugins, lesson, 'en')),
);

const wordsIn = (text: string): number =>
  isUnspaced(text) ? countWords(text) : text.split(' ').filter((word) => /[\p{L}\d]/u.test(word)).length;

/** Checks each option separately, so that an option that comes true after another is also found. */
function trueOptions(
  { plugin, until }: PreparedLesson,
  scenario: Scenario,
  { stops }: Guide,
  question: Question,
): readonly number[] {
  const run = firstBranch(plugin, scenario);
  const last = stopsAhead(run, stops, until + STOP_TIMEOUT_MS).arrivals.at(-1)!.seq;
  while (run.moments.length <= last) advance(run);
  const found = question.options.flatMap((option, i) => {
    if (option.comes === 'else') return [];
    const alone = { stops, next: 0, question: { ...question, options: [option] } };
    return runToEnd(lookAhead(run, 0, alone, until + STOP_TIMEOUT_MS)).answer === null ? [] : [i];
  });
  return found.length > 0 ? found : question.options.flatMap(({ comes }, i) => (comes === 'else' ? [i] : []));
}

test('the manual lists every lesson with its number and title, and the short course in bold', () => {
  const manual = readFileSync(new URL('../../../../docs/lessons.md', import.meta.url), 'utf8');
  const table = manual.slice(manual.indexOf('| Part | Lessons |'), manual.indexOf('## Links'));
  const expected = COURSE.map(({ id, number, core }) => {
    const { title } = courseStrings.en.lessons[id];
    return `${number}. ${core ? `**${title}**` : title} (\`${id}\`)`;
  });
  expect(table.match(/\d+\. .+?`\)/g)).toEqual(expected);
});

test('eleven lessons make the short course', () => {
  expect(COURSE.filter(({ core }) => core).map(({ number }) => number)).toEqual([1, 3, 4, 41, 6, 8, 9, 12, 15, 21, 27]);
});

test('every number up to the last belongs to one lesson', () => {
  expect(COURSE.map(({ number }) => number).toSorted((a, b) => a - b)).toEqual(COURSE.map((_, index) => index + 1));
});

test.each(LANGUAGES)('no explanation in %s has more than 60 words, or 75 in a translation', (language) => {
  const most = language === 'en' ? 60 : 75;
  expect(Object.values(courseStrings[language].lessons).filter(({ why }) => wordsIn(why) > most)).toEqual([]);
});

test.each([
  'partition',
  'member',
  'liveness',
  'learner',
  'ZAB',
  'transaction',
  'snapshot',
  'participant',
  'three-phase',
  'shard',
  'version vector',
  'timestamp',
  'primary',
  'archive',
  'round robin',
  'router',
  'monitor',
  'cache',
  'chunk',
  'parity',
  'checksum',
])('the first lesson whose opening or question mentions “%s” introduces it', (term) => {
  const pattern = new RegExp(term, 'i');
  const first = lessons.find(({ aim, guide: { stops, question } }) => {
    const said = [...stops.slice(0, question.before), ...question.options].map((one) => ('say' in one ? one.say : ''));
    return pattern.test([aim, question.ask, ...said].join());
  });
  expect(first!.background).toMatch(pattern);
});

const sampled = sample('lessons', lessons, {
  oneIn: 5,
  groups: ({ scenario }) => [scenario.protocol],
});

describe.each(sampled)('$id', (lesson) => {
  const { plugin, scenario, guide, until } = lesson;
  const { question, tasks } = guide;
  const played = (trace: Trace, end = Infinity) =>
    runToEnd(playGuidedRun({ plugin, trace, until: end, violates: null }));

  test('exactly one option comes true, and no verdict gives it away', { tags: 'slow' }, () => {
    const { right, asked, answered } = answerKey(lesson);
    expect(trueOptions(lesson, scenario, guide, question)).toEqual([right]);
    expect(asked.length).toBeLessThan(answered.length);
    expect(played(asked).checkStates.at(-1)!.violated).toEqual([]);
  });

  test(
    'its solution reaches the end, also from a link, and a task cannot be solved by doing nothing',
    { tags: 'slow' },
    async () => {
      const trace = solvedRun(plugin, lesson, guide);
      const { fragment } = await encodeLink(plugin, { trace, position: 0, checksum: null });
      const opened = await decodeLink(plugins, `#${fragment}`);
      if (!opened?.plugin) throw new Error('the link does not open');
      const solved = played(opened.shared.trace);
      expect(reachesEnd(lesson, solved)).toBe(true);
      expect(reachesEnd(lesson, cutAfter(solved, trace.length - 1))).toBe(false);
      expect(isRunOf(lesson, solved.scenario)).toBe(true);
      expect(isRunOf(lesson, { ...scenario, seed: 99 })).toBe(false);
      expect(
        reachesEnd(
          lesson,
          played({ version: 1, scenario, script: [], length: 0 }, Math.max(until, solved.moments.at(-1)!.world.now)),
        ),
      ).toBe(tasks.length === 0);
    },
  );

  test('each option comes true in its alternative run', { tags: 'slow' }, () => {
    for (const option of question.options.keys()) {
      const other = alternativeOf(lesson, option);
      if (other !== null)
        expect(trueOptions(lesson, other.scenario, other.guide, { ...question, before: 0 })).toContain(option);
    }
  });
});

test.each(lessons)('the captions of $id are short and refer to rules by their titles', ({ plugin, guide }) => {
  const { question, stops, tasks } = guide;
  const said = [
    ...stops,
    ...tasks.flatMap((task) => task.stops),
    ...question.options.flatMap(({ rightWith }) => rightWith ?? []),
  ];
  const texts = [question.ask, ...tasks.map(({ ask }) => ask), ...said.map(({ say }) => say)];
  expect(texts.filter((text) => wordsIn(text) > 20)).toEqual([]);
  const titles = Object.values(plugin.strings.en.rules).map(({ title }) => title);
  for (const [, quoted] of texts.join().matchAll(/(?:Switch o\w+|rule) “(.*?)”/g)) expect(titles).toContain(quoted);
});

function transcribeLesson(lesson: (typeof lessons)[number]) {
  const { id, plugin, guide, until } = lesson;
  const others = guide.question.options.flatMap((_, option) => {
    const other = alternativeOf(lesson, option);
    return other === null
      ? []
      : [{ name: `${id}, option ${option}`, ...transcribe(plugin, { ...other, until }, other.guide) }];
  });
  return [{ name: id, ...transcribe(plugin, lesson, guide) }, ...others];
}

const transcripts = new Map<object, ReturnType<typeof transcribeLesson>>();

test.each(lessons)('$id reaches every stop, and no task solves itself', { tags: 'slow' }, (lesson) => {
  const runs = transcribeLesson(lesson);
  transcripts.set(lesson, runs);
  expect(runs.flatMap(({ name, faults }) => faults.map((fault) => `${name}: ${fault}`))).toEqual([]);
});

test('the lessons read as recorded', { tags: 'slow' }, async () => {
  const runs = lessons.flatMap((lesson) => transcripts.get(lesson) ?? transcribeLesson(lesson));
  await expect(runs.map(({ name, lines }) => `# ${name}\n${lines.join('\n')}\n`).join('\n')).toMatchFileSnapshot(
    'testdata/lessons.txt',
  );
});
