import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { AppWords } from './types.ts';

export const appWords: { readonly [language in Language]: AppWords } = { en };
