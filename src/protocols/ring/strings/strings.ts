import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { RingWords } from './types.ts';

export const ringWords: { readonly [language in Language]: RingWords } = { en: english };
