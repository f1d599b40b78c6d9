/** English text of the bar that plays a lesson. */

/** Every language has the same keys as English. */
export type LessonStrings = typeof en;

export const en = {
  name: 'Lesson',
  heading: (number: number, title: string) => `Lesson ${number} · ${title}`,
  begin: 'Begin',
  skip: 'Skip',
  skipHint: 'Go to the next lesson',
  all: 'All lessons',
  close: 'Close the lesson',
  answer: 'Answer',
  unsure: 'I don’t know',
  logsOpened: 'The logs are shown below.',
  yourAnswer: (option: string) => `Your answer: ${option}`,
  yours: 'Your answer',
  right: (option: string) => `You were right: ${option}`,
  outcome: (option: string) => `The right answer: ${option}`,
  cameTrue: 'Came true',
  cameNot: 'Did not come true',
  alternative: 'See when this is right',
  alternativeOf: (option: string) => `See when this is right: ${option}`,
  alternativeBegins: 'The run again, changed so that this answer comes true.',
  explainYourself: 'This link leaves out the explanation. Explain in your own words why it happened.',
  back: 'Back to the lesson',
  again: 'Ask again',
  explore: 'Explore',
  next: 'Next lesson',
};
