import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { SyntaxWords } from './types.ts';

export const syntaxWords: { readonly [language in Language]: SyntaxWords } = { en };
