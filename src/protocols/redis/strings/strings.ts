import type { Language } from '#model/language.ts';
import { english } from './en.ts';

export const redisStrings: { readonly [language in Language]: typeof english } = { en: english };
