import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { MeasureStrings } from './types.ts';

export const measureStrings: { readonly [language in Language]: MeasureStrings } = { en };
