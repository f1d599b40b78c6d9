import { expect, test } from 'vitest';
import { lessonNamed } from '#app/learn/course/course.ts';
import { lessonHeading, resultHeadline } from './headings.ts';
import { lessonStrings } from './strings/en.ts';

test('a heading has a number only if that is the lesson’s place in the course', () => {
  const headingOf = (id: string, isShort: boolean) =>
    lessonHeading(lessonStrings.en, lessonNamed(id)!, 'Title', isShort);
  expect(headingOf('majority', false)).toBe('Lesson 4 · Title');
  expect(headingOf('why-majority', false)).toBe('Lesson · Title');
  expect(headingOf('why-majority', true)).toMatch(/^Lesson \d of 11 · Title$/);
  expect(lessonNamed('why-majority')!.number).toBe(41);
});

test.each([
  [null, true, 'The answer for the first run: Both'],
  [0, true, 'The answer for the first run: Both'],
  [1, true, 'You were right about the first run: Both'],
  [null, false, 'The correct answer: Both'],
  [1, false, 'You were right: Both'],
])('the headline after answer %s, with another run on screen: %s, is “%s”', (answer, showsOtherRun, headline) => {
  const question = { before: [], ask: 'Whose write succeeds?', options: ['One', 'Both'], right: 1 };
  expect(resultHeadline(lessonStrings.en, question, answer, showsOtherRun)).toBe(headline);
});
