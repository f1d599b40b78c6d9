import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { ZabWords } from './types.ts';

export const zabWords: { readonly [language in Language]: ZabWords } = { en: english };
