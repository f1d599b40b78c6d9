import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { MultiPaxosStrings } from './types.ts';

export const multiPaxosStrings: { readonly [language in Language]: MultiPaxosStrings } = { en: english };
