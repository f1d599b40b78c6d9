import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { MultiPaxosWords } from './types.ts';

export const multiPaxosWords: { readonly [language in Language]: MultiPaxosWords } = { en: english };
