import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ExportStrings } from './types.ts';

export const exportStrings: { readonly [language in Language]: ExportStrings } = { en };
