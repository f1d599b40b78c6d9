import { defineStrings } from '#model/language.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { reviewEnglish } from './en-review.ts';

export type ReviewStrings = typeof reviewEnglish;

export const reviewStrings = defineStrings('store-review', reviewEnglish);

export function reviewSentence(say: (strings: ReviewStrings, names: SettingNames) => string): Sentence {
  return sentence((language, names) => say(reviewStrings[language], names));
}
