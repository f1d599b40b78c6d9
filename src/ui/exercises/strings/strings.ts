import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ExercisePageWords } from './types.ts';

export const exercisePageWords: { readonly [language in Language]: ExercisePageWords } = { en };
