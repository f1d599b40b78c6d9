import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { CourseStrings } from './types.ts';

export const courseStrings: { readonly [language in Language]: CourseStrings } = { en };
