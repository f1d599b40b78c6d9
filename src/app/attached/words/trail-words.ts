import type { Language } from '#model/language.ts';
import { trailEnglish } from './en-trail.ts';
import type { TrailWords } from './trail-types.ts';

export const trailWords: { readonly [language in Language]: TrailWords } = { en: trailEnglish };
