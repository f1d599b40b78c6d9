import type { Language } from '#model/language.ts';
import { en, type KindStrings } from './en.ts';

export const kindStrings: { readonly [language in Language]: KindStrings } = { en };
