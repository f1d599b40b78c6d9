import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { PlainWords } from './types.ts';

export const plainWords: { readonly [language in Language]: PlainWords } = { en };
