import type { Language } from '#model/language.ts';
import { en, type HelpStrings } from './en.ts';

export const helpStrings: { readonly [language in Language]: HelpStrings } = { en };
