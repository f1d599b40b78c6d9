import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { DialogWords } from './types.ts';

export const dialogWords: { readonly [language in Language]: DialogWords } = { en };
