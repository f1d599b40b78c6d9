import type { Language } from '#model/language.ts';
import { en, type HistoryStrings } from './en.ts';

export const historyStrings: { readonly [language in Language]: HistoryStrings } = { en };
