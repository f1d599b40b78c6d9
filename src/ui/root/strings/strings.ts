import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ShellStrings } from './types.ts';

export const shellStrings: { readonly [language in Language]: ShellStrings } = { en };
