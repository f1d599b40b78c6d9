/** The words of protocols that bring few of their own, in every language. */
import type { Language } from '#model/language.ts';
import { defaultEnglish, type DefaultWords } from './en.ts';

export const defaultWords: { readonly [language in Language]: DefaultWords } = { en: defaultEnglish };
