import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { OpeningStrings } from './types.ts';

export const openingStrings: { readonly [language in Language]: OpeningStrings } = { en };
