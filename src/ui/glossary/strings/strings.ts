/** The words of the glossary in every language. */
import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { GlossaryWords } from './types.ts';

export const glossaryWords: { readonly [language in Language]: GlossaryWords } = { en };
