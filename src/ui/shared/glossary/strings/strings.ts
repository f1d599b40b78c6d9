/** The words of the glossary in every language. */
import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { GlossaryStrings } from './types.ts';

export const glossaryStrings: { readonly [language in Language]: GlossaryStrings } = { en };
