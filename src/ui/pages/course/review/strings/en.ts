/** English. */
import type { ReviewSectionStrings } from './types.ts';

export const en: ReviewSectionStrings = {
  title: 'Ask me again',
  text: 'A day and a week after a lesson, its subject returns as a question about a new run.',
  start: (count) => (count === 1 ? 'Answer 1 question' : `Answer ${count} questions`),
  practise: 'Practise now',
  scenario: 'Ask about the scenario on screen',
  due: (count) => (count === 1 ? '1 lesson is due.' : `${count} lessons are due.`),
  next: (when) =>
    `The next question is due on ${new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeStyle: 'short' }).format(when)}.`,
  none: 'Nothing is due: no lesson is finished yet.',
  done: 'You have reviewed every lesson that you finished.',
};
