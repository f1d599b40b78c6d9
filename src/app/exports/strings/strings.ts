import type { Language } from '#model/language.ts';
import { en, type ExportStrings } from './en.ts';

export const exportStrings: { readonly [language in Language]: ExportStrings } = { en };
