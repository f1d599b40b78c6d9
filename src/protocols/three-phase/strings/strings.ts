import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { ThreePhaseStrings } from './types.ts';

export const threePhaseStrings: { readonly [language in Language]: ThreePhaseStrings } = { en: english };
