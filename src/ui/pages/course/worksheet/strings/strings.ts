import type { Language } from '#model/language.ts';
import { en, type WorksheetStrings } from './en.ts';

export const worksheetStrings: { readonly [language in Language]: WorksheetStrings } = { en };
