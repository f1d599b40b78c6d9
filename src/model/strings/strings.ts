import type { Language } from '#model/language.ts';
import type { Refusal } from '#model/refusal.ts';
import { en, type ModelStrings } from './en.ts';

export const modelStrings: { readonly [language in Language]: ModelStrings } = { en };

/** A refusal as a sentence. */
export function explainRefusal(refusal: Refusal, language: Language): string {
  const say = modelStrings[language].refusals[refusal.kind] as (refusal: Refusal) => string;
  return say(refusal);
}
