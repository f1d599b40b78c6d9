import type { Language } from '#model/language.ts';
import { english, type PaxosStrings } from './en.ts';

export const paxosStrings: { readonly [language in Language]: PaxosStrings } = { en: english };
