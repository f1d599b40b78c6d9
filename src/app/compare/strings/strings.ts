import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ComparisonStrings } from './types.ts';

export const comparisonStrings: { readonly [language in Language]: ComparisonStrings } = { en };
