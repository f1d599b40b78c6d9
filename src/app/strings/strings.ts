import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { AppStrings } from './types.ts';

export const appStrings: { readonly [language in Language]: AppStrings } = { en };
