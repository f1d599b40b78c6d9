import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { PaxosWords } from './types.ts';

export const paxosWords: { readonly [language in Language]: PaxosWords } = { en: english };
