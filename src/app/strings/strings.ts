import type { Language } from '#model/language.ts';
import { en, type AppStrings } from './en.ts';

export const appStrings: { readonly [language in Language]: AppStrings } = { en };
