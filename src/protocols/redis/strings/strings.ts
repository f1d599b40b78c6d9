import type { Language } from '#model/language.ts';
import { english } from './en.ts';

export const redisWords: { readonly [language in Language]: typeof english } = { en: english };
