import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { LibraryWords } from './types.ts';

export const libraryWords: { readonly [language in Language]: LibraryWords } = { en };
