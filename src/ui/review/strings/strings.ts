/** The words of the section "Ask me again" in every language. */
import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ReviewSectionWords } from './types.ts';

export const reviewSectionWords: { readonly [language in Language]: ReviewSectionWords } = { en };
