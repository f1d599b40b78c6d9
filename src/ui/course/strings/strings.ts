import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { LearnWords } from './types.ts';

export const learnWords: { readonly [language in Language]: LearnWords } = { en };
