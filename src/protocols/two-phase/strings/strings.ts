import type { Language } from '#model/language.ts';
import { english, type TwoPhaseStrings } from './en.ts';

export const twoPhaseStrings: { readonly [language in Language]: TwoPhaseStrings } = { en: english };
