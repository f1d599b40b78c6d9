import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { SyntaxStrings } from './types.ts';

export const syntaxStrings: { readonly [language in Language]: SyntaxStrings } = { en };
