import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ExplorePageStrings } from './types.ts';

export const exploreStrings: { readonly [language in Language]: ExplorePageStrings } = { en };
