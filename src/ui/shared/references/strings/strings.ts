import type { Language } from '#model/language.ts';
import { en, type ReferenceStrings } from './en.ts';

export const referenceStrings: { readonly [language in Language]: ReferenceStrings } = { en };
