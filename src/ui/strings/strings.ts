import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { MeasureWords } from './types.ts';

export const measureWords: { readonly [language in Language]: MeasureWords } = { en };
