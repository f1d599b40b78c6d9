import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { HistoryWords } from './types.ts';

export const historyWords: { readonly [language in Language]: HistoryWords } = { en };
