import type { Language } from '#model/language.ts';
import { english } from './en.ts';
import type { ThreePhaseWords } from './types.ts';

export const threePhaseWords: { readonly [language in Language]: ThreePhaseWords } = { en: english };
