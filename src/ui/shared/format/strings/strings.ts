import type { Language } from '#model/language.ts';
import { en, type MeasureStrings } from './en.ts';

export const measureStrings: { readonly [language in Language]: MeasureStrings } = { en };
