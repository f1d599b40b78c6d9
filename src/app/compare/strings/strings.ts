import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ComparisonWords } from './types.ts';

export const comparisonWords: { readonly [language in Language]: ComparisonWords } = { en };
