import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { CourseWords } from './types.ts';

export const courseWords: { readonly [language in Language]: CourseWords } = { en };
