import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { RowStrings } from './types.ts';

export const rowStrings: { readonly [language in Language]: RowStrings } = { en: english };
