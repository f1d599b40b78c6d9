/** The text of a lesson's frame and buttons. */
import { defineStrings } from '#model/language.ts';

const en = {
  name: 'Lesson',
  heading: (number: number, title: string) => `Lesson ${number} · ${title}`,
  unnumberedHeading: (title: string) => `Lesson · ${title}`,
  /** The short course numbers its own lessons. */
  shortHeading: (number: number, of: number, title: string) => `Lesson ${number} of ${of} · ${title}`,
  skip: 'Skip lesson',
  skipHint: 'Go to the next lesson',
  all: 'All lessons',
  close: 'Close the lesson',
  unsure: 'Just show me',
  yours: 'Your answer',
  right: (option: string) => `You were right: ${option}`,
  outcome: (option: string) => `The correct answer: ${option}`,
  rightAboutFirstRun: (option: string) => `You were right about the first run: ${option}`,
  outcomeOfFirstRun: (option: string) => `The answer for the first run: ${option}`,
  cameTrue: 'Correct',
  cameNot: 'Incorrect',
  alternative: 'See when this is right',
  alternativeOf: (option: string) => `See when this is right: ${option}`,
  alternativeBegins: 'This is the same run, changed so that this answer is correct.',
  explainYourself: 'This link hides the explanation. Explain in your own words why this happened.',
  again: 'Ask again',
  explore: 'Explore',
  next: 'Next lesson',
  toChallenges: 'Go on to the challenges',
};

export const lessonStrings = defineStrings('lesson', en);
