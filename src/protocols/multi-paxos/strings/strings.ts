import type { Language } from '#model/language.ts';
import { english, type MultiPaxosStrings } from './en.ts';

export const multiPaxosStrings: { readonly [language in Language]: MultiPaxosStrings } = { en: english };
