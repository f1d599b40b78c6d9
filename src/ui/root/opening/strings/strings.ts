import type { Language } from '#model/language.ts';
import { en, type OpeningStrings } from './en.ts';

export const openingStrings: { readonly [language in Language]: OpeningStrings } = { en };
