import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ExerciseStrings } from './types.ts';

export const exerciseStrings: { readonly [language in Language]: ExerciseStrings } = { en };
