import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { HomeStrings } from './types.ts';

export const homeStrings: { readonly [language in Language]: HomeStrings } = { en };
