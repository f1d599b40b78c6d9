import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { TwoPhaseWords } from './types.ts';

export const twoPhaseWords: { readonly [language in Language]: TwoPhaseWords } = { en: english };
