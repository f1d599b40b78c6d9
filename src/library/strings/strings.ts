import type { Language } from '#model/language.ts';
import { en, type LibraryStrings } from './en.ts';

export const libraryStrings: { readonly [language in Language]: LibraryStrings } = { en };
