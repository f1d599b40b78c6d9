import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { StripStrings } from './types.ts';

export const stripStrings: { readonly [language in Language]: StripStrings } = { en };
