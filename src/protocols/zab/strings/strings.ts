import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { ZabStrings } from './types.ts';

export const zabStrings: { readonly [language in Language]: ZabStrings } = { en: english };
