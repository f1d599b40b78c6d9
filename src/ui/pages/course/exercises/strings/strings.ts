import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ExercisePageStrings } from './types.ts';

export const exercisePageStrings: { readonly [language in Language]: ExercisePageStrings } = { en };
