import type { Language } from '#model/language.ts';
import { en, type ShellStrings } from './en.ts';

export const shellStrings: { readonly [language in Language]: ShellStrings } = { en };
