import type { Language } from '#model/language.ts';
import { trailEnglish, type TrailStrings } from './en.ts';

export const trailStrings: { readonly [language in Language]: TrailStrings } = { en: trailEnglish };
