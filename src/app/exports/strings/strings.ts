import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ExportWords } from './types.ts';

export const exportWords: { readonly [language in Language]: ExportWords } = { en };
