import type { Language } from '#model/language.ts';
import { en, type DialogStrings } from './en.ts';

export const dialogStrings: { readonly [language in Language]: DialogStrings } = { en };
