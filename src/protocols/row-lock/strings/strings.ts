import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { RowWords } from './types.ts';

export const rowWords: { readonly [language in Language]: RowWords } = { en: english };
