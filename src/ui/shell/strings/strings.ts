import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ShellWords } from './types.ts';

export const shellWords: { readonly [language in Language]: ShellWords } = { en };
