import type { Language } from '#model/language.ts';
import { en, type LessonStrings } from './en.ts';

export const lessonStrings: { readonly [language in Language]: LessonStrings } = { en };
