import type { Language } from '#model/language.ts';
import type { Refusal } from '#model/refusal.ts';
import { en } from './en.ts';
import type { ModelWords } from './types.ts';

export const modelWords: { readonly [language in Language]: ModelWords } = { en };

/** A refusal as a sentence. */
export function explainRefusal(refusal: Refusal, language: Language): string {
  const say = modelWords[language].refusals[refusal.kind] as (refusal: Refusal) => string;
  return say(refusal);
}
