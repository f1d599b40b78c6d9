import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ReferenceStrings } from './types.ts';

export const referenceStrings: { readonly [language in Language]: ReferenceStrings } = { en };
