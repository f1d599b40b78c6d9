import { FIXED_LANGUAGE } from '#model/language.ts';

/** The command line always uses English, because scripts and recorded tests read its output. */
export const LANGUAGE = FIXED_LANGUAGE;
export { en as cli } from './en.ts';
