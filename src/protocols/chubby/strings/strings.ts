import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { ChubbyWords } from './types.ts';

export const chubbyWords: { readonly [language in Language]: ChubbyWords } = { en: english };
