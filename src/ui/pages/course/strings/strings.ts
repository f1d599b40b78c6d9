import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { LearnStrings } from './types.ts';

export const learnStrings: { readonly [language in Language]: LearnStrings } = { en };
