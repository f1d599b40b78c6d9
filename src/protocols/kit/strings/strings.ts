/** The words of protocols that bring few of their own, in every language. */
import type { Language } from '#model/language.ts';
import { defaultEnglish, type DefaultStrings } from './en.ts';

export const defaultStrings: { readonly [language in Language]: DefaultStrings } = { en: defaultEnglish };
