import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { CompareWords } from './types.ts';

export const compareWords: { readonly [language in Language]: CompareWords } = { en };
