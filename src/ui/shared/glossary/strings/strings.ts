/** The words of the glossary in every language. */
import type { Language } from '#model/language.ts';
import { en, type GlossaryStrings } from './en.ts';

export const glossaryStrings: { readonly [language in Language]: GlossaryStrings } = { en };
