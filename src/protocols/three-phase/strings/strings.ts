import type { Language } from '#model/language.ts';
import { english, type ThreePhaseStrings } from './en.ts';

export const threePhaseStrings: { readonly [language in Language]: ThreePhaseStrings } = { en: english };
