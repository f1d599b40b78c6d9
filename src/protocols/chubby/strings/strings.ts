import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { ChubbyStrings } from './types.ts';

export const chubbyStrings: { readonly [language in Language]: ChubbyStrings } = { en: english };
