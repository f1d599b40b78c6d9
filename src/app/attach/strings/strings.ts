import type { Language } from '#model/language.ts';
import { trailEnglish } from './en.ts';
import type { TrailWords } from './types.ts';

export const trailWords: { readonly [language in Language]: TrailWords } = { en: trailEnglish };
