import type { Language } from '#model/language.ts';
import { trailEnglish } from './en.ts';
import type { TrailStrings } from './types.ts';

export const trailStrings: { readonly [language in Language]: TrailStrings } = { en: trailEnglish };
