import type { Language } from '#model/language.ts';
import { english, type ZabStrings } from './en.ts';

export const zabStrings: { readonly [language in Language]: ZabStrings } = { en: english };
