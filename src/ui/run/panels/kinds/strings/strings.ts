import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { KindStrings } from './types.ts';

export const kindStrings: { readonly [language in Language]: KindStrings } = { en };
