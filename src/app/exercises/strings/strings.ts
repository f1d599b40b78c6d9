import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ExerciseWords } from './types.ts';

export const exerciseWords: { readonly [language in Language]: ExerciseWords } = { en };
