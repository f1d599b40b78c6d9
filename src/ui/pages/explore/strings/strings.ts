import type { Language } from '#model/language.ts';
import { en, type ExplorePageStrings } from './en.ts';

export const exploreStrings: { readonly [language in Language]: ExplorePageStrings } = { en };
