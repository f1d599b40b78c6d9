import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { CompareStrings } from './types.ts';

export const compareStrings: { readonly [language in Language]: CompareStrings } = { en };
