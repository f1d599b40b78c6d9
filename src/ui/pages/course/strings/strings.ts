import type { Language } from '#model/language.ts';
import { en, type LearnStrings } from './en.ts';

export const learnStrings: { readonly [language in Language]: LearnStrings } = { en };
