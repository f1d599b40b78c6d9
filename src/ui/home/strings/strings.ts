import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { HomeWords } from './types.ts';

export const homeWords: { readonly [language in Language]: HomeWords } = { en };
