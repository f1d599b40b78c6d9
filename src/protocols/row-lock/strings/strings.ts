import type { Language } from '#model/language.ts';
import { english, type RowStrings } from './en.ts';

export const rowStrings: { readonly [language in Language]: RowStrings } = { en: english };
