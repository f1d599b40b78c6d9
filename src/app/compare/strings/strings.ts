import type { Language } from '#model/language.ts';
import { en, type ComparisonStrings } from './en.ts';

export const comparisonStrings: { readonly [language in Language]: ComparisonStrings } = { en };
