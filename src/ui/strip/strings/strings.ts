import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { StripWords } from './types.ts';

export const stripWords: { readonly [language in Language]: StripWords } = { en };
