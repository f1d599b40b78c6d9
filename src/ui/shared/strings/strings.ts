import type { Language } from '#model/language.ts';
import { en, type CommonStrings } from './en.ts';

export const commonStrings: { readonly [language in Language]: CommonStrings } = { en };
