import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { RedlockStrings } from './types.ts';

export const redlockStrings: { readonly [language in Language]: RedlockStrings } = { en: english };
