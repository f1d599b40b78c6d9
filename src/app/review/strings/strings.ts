/** The words of questions that are made from runs, in every language. */
import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ReviewWords } from './types.ts';

export const reviewWords: { readonly [language in Language]: ReviewWords } = { en };
