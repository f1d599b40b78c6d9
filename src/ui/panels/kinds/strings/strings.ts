import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { KindWords } from './types.ts';

export const kindWords: { readonly [language in Language]: KindWords } = { en };
