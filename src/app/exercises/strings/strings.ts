import type { Language } from '#model/language.ts';
import { en, type ExerciseStrings } from './en.ts';

export const exerciseStrings: { readonly [language in Language]: ExerciseStrings } = { en };
