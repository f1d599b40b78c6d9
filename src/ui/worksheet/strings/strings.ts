import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { WorksheetWords } from './types.ts';

export const worksheetWords: { readonly [language in Language]: WorksheetWords } = { en };
