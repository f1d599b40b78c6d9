import type { Language } from '#model/language.ts';
import { en, type SyntaxStrings } from './en.ts';

export const syntaxStrings: { readonly [language in Language]: SyntaxStrings } = { en };
