import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { WorksheetStrings } from './types.ts';

export const worksheetStrings: { readonly [language in Language]: WorksheetStrings } = { en };
