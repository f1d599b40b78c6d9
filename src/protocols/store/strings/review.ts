import { defineStrings } from '#model/language.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import { reviewEnglish } from './en-review.ts';

export type ReviewStrings = typeof reviewEnglish;

export const reviewStrings = defineStrings('store-review', reviewEnglish);

export function reviewSentence(say: (strings: ReviewStrings) => string): Sentence {
  return sentence((language) => say(reviewStrings[language]));
}
