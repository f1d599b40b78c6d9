import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { RingStrings } from './types.ts';

export const ringStrings: { readonly [language in Language]: RingStrings } = { en: english };
