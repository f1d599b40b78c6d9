/** The words of questions that are made from runs, in every language. */
import type { Language } from '#model/language.ts';
import { en, type ReviewStrings } from './en.ts';

export const reviewStrings: { readonly [language in Language]: ReviewStrings } = { en };
