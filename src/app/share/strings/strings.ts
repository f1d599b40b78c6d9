import type { Language } from '#model/language.ts';
import { sentence, type Sentence } from '#model/sentence.ts';
import { en } from './en.ts';
import type { Flaw } from './load-error.ts';
import type { ShareWords, DetailWords } from './types.ts';

export const shareWords: { readonly [language in Language]: ShareWords } = { en };

/** One of the details, in every language. */
export function detailed(say: (words: DetailWords) => string): Sentence {
  return sentence((language) => say(shareWords[language].details));
}

/** A flaw as a sentence. */
export function explain(flaw: Flaw, language: Language): string {
  const say = shareWords[language].flaws[flaw.kind] as (flaw: Flaw) => string;
  return say(flaw);
}
