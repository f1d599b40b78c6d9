import type { Language } from '#model/language.ts';
import { english, type RingStrings } from './en.ts';

export const ringStrings: { readonly [language in Language]: RingStrings } = { en: english };
