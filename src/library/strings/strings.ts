import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { LibraryStrings } from './types.ts';

export const libraryStrings: { readonly [language in Language]: LibraryStrings } = { en };
