import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ReferenceWords } from './types.ts';

export const referenceWords: { readonly [language in Language]: ReferenceWords } = { en };
