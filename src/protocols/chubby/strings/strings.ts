import type { Language } from '#model/language.ts';
import { english, type ChubbyStrings } from './en.ts';

export const chubbyStrings: { readonly [language in Language]: ChubbyStrings } = { en: english };
