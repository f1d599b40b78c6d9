import { expect, test } from 'vitest';
import { COURSE, lessonNamed } from '#app/learn/course/course.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { challengeNamed, encodeExercise, exerciseIn } from '#app/learn/exercises/link.ts';
import { plugins } from '#protocols/index.ts';
import { logsAmong } from '#ui/run/panels/logs/log-table.ts';
import { escaped, markdownOf } from './markdown.ts';
import { pagesOf, type DrawnSheet } from './pages.ts';
import { exerciseSheet, lessonSheet, type Sheet } from './sheet.ts';
import { en } from './strings/en.ts';

function withoutPictures(sheet: Sheet): DrawnSheet {
  return { ...sheet, asked: null, answered: null, code: null, address: `https://example.org/#${sheet.fragment}` };
}

function markdown(...sheets: readonly Sheet[]): Promise<string> {
  return markdownOf(pagesOf(sheets.map(withoutPictures), 'both', en), en, async () => '');
}

test('every lesson has a question page, and all answer pages come after the questions', { tags: 'slow' }, async () => {
  const sheets = await Promise.all(COURSE.map((lesson) => lessonSheet(plugins, lesson, 'en')));
  const pages = (await markdown(...sheets)).split('break-after');
  expect(pages).toHaveLength(2 * COURSE.length);
  for (const [index, { ask, why, options, right, asked, answered, fragment }] of sheets.entries()) {
    expect(pages[index]).toContain(escaped(ask));
    expect(pages[index]).toContain(`#${fragment}>`);
    expect(pages[index]).not.toContain(escaped(why));
    expect(pages[COURSE.length + index]).toContain(
      `${escaped(en.option(right!, options[right!]!))}**\n\n${escaped(why)}`,
    );
    if (asked !== null) expect(asked.moments.length, fragment).toBeLessThan(answered!.moments.length);
  }
});

test('the logs on a question page do not reveal which entry will be overwritten', { tags: 'slow' }, async () => {
  const { plugin, moments, checkStates } = (await lessonSheet(plugins, lessonNamed('minority-entry')!, 'en')).asked!;
  const panels = viewOf(plugin, 'en').panels(moments.at(-1)!, checkStates.at(-1)!.observed);
  const [n1] = logsAmong(panels, plugin.strings.en)!.rows;
  expect(n1!.entries).toContainEqual({ epoch: 1, epochText: '1', label: 'z = 4', state: 'local' });
});

test('an exercise’s answer comes from the run, and its text is escaped', async () => {
  const { start } = await challengeNamed(plugins, '1', 'en');
  const options = [
    { say: 'two', comes: 'leaders 2' },
    { say: '*one*', comes: 'leaders 1' },
  ];
  const form = { title: '<b>Week 1</b>', question: 'How many\n# leaders?', options, task: '', goal: '', hint: '' };
  const exercise = await exerciseIn(plugins, await encodeExercise(form, start, null), 'en');
  const [question, answer] = (await markdown(exerciseSheet(exercise!, 'en'))).split('break-after');
  expect(question).toContain('# \\<b\\>Week 1\\</b\\>\n');
  expect(question).toContain('**How many \\# leaders?**');
  expect(answer).toContain('**(b) \\*one\\***');
});

test('a goal without a question has room for steps and no answer', async () => {
  const text = await markdown(exerciseSheet(await challengeNamed(plugins, '1', 'en'), 'en'));
  expect(text).toContain(en.steps);
  expect(text).not.toContain('break-after');
});

test.each([
  ['![a](b)', '!\\[a\\](b)'],
  ['1. first', '1\\. first'],
  ['    - a | b', '\\- a \\| b'],
  ['&amp; `x` $y$ \\', '\\&amp; \\`x\\` \\$y\\$ \\\\'],
  ['n1 leads (term 2).', 'n1 leads (term 2).'],
])('%j is escaped in Markdown', (text, written) => {
  expect(escaped(text)).toBe(written);
});
