import type { Language } from '#model/language.ts';
import { en, type PlainStrings } from './en.ts';

export const plainStrings: { readonly [language in Language]: PlainStrings } = { en };
