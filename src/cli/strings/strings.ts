import { FIXED_LANGUAGE, type Language } from '#model/language.ts';
import { en } from './en.ts';
import type { CliStrings } from './types.ts';

export const cliStrings: { readonly [language in Language]: CliStrings } = { en };

/** The command line speaks one language whoever reads it: scripts and recorded tests do. */
export const LANGUAGE = FIXED_LANGUAGE;
export const cli = cliStrings[LANGUAGE];
