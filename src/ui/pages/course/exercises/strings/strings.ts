import type { Language } from '#model/language.ts';
import { en, type ExercisePageStrings } from './en.ts';

export const exercisePageStrings: { readonly [language in Language]: ExercisePageStrings } = { en };
