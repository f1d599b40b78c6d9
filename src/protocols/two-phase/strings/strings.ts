import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { TwoPhaseStrings } from './types.ts';

export const twoPhaseStrings: { readonly [language in Language]: TwoPhaseStrings } = { en: english };
