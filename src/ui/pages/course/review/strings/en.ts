/** English. */

export const en = {
  title: 'Ask me again',
  text: 'A day and a week after a lesson, its subject returns as a question about a new run.',
  start: (count: number) => (count === 1 ? 'Answer 1 question' : `Answer ${count} questions`),
  practise: 'Practise now',
  scenario: 'Ask about the scenario on screen',
  due: (count: number) => (count === 1 ? '1 lesson is due.' : `${count} lessons are due.`),
  next: (when: number) =>
    `The next question is due on ${new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeStyle: 'short' }).format(when)}.`,
  none: 'Nothing is due: no lesson is finished yet.',
  done: 'You have reviewed every lesson that you finished.',
};

export type ReviewSectionStrings = typeof en;
