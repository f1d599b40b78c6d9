/** The words of the section "Ask me again" in every language. */
import type { Language } from '#model/language.ts';
import { en, type ReviewSectionStrings } from './en.ts';

export const reviewSectionStrings: { readonly [language in Language]: ReviewSectionStrings } = { en };
