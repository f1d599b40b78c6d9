import type { Language } from '#model/language.ts';
import { english, type RedlockStrings } from './en.ts';

export const redlockStrings: { readonly [language in Language]: RedlockStrings } = { en: english };
