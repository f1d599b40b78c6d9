import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { DialogStrings } from './types.ts';

export const dialogStrings: { readonly [language in Language]: DialogStrings } = { en };
