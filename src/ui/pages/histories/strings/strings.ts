import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { HistoryStrings } from './types.ts';

export const historyStrings: { readonly [language in Language]: HistoryStrings } = { en };
