import type { Language } from '#model/language.ts';
import type { LookupStep, PlacementError, Scheme } from '#placement/placement.ts';
import { en } from './en.ts';
import type { PlacementWords } from './types.ts';

export const placementWords: { readonly [language in Language]: PlacementWords } = { en };

/** A step of a lookup as a sentence. */
export function stepText({ id }: Scheme, { step, with: terms }: LookupStep, language: Language): string {
  const { steps } = placementWords[language];
  return (steps[`${id} ${step}`] ?? steps[step])!(terms);
}

/** What is wrong, in one line. */
export function errorText({ id, terms }: PlacementError, language: Language): string {
  return placementWords[language].errors[id]!(terms).replace(/\s+/g, ' ');
}
