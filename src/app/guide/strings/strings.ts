import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { PlainStrings } from './types.ts';

export const plainStrings: { readonly [language in Language]: PlainStrings } = { en };
