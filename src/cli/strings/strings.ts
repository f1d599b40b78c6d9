import { FIXED_LANGUAGE, type Language } from '#model/language.ts';
import { en } from './en.ts';
import type { CliWords } from './types.ts';

export const cliWords: { readonly [language in Language]: CliWords } = { en };

/** The command line speaks one language whoever reads it: scripts and recorded tests do. */
export const LANGUAGE = FIXED_LANGUAGE;
export const cli = cliWords[LANGUAGE];
