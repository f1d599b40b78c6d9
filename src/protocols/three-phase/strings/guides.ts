import type { Language } from '#model/language.ts';
import { en } from './en-guides.ts';

export const threePhaseGuideStrings: { readonly [language in Language]: typeof en } = { en };
