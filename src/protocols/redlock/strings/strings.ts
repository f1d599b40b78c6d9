import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { RedlockWords } from './types.ts';

export const redlockWords: { readonly [language in Language]: RedlockWords } = { en: english };
