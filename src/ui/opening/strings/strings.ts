import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { OpeningWords } from './types.ts';

export const openingWords: { readonly [language in Language]: OpeningWords } = { en };
