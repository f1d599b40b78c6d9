import type { Language } from '#model/language.ts';
import { en, type CompareStrings } from './en.ts';

export const compareStrings: { readonly [language in Language]: CompareStrings } = { en };
