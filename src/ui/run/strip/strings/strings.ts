import type { Language } from '#model/language.ts';
import { en, type StripStrings } from './en.ts';

export const stripStrings: { readonly [language in Language]: StripStrings } = { en };
