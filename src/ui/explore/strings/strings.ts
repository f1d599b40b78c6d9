import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { SearchWords } from './types.ts';

export const searchWords: { readonly [language in Language]: SearchWords } = { en };
