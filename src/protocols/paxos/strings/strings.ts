import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { PaxosStrings } from './types.ts';

export const paxosStrings: { readonly [language in Language]: PaxosStrings } = { en: english };
