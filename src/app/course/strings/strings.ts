import type { Language } from '#model/language.ts';
import { en, type CourseStrings } from './en.ts';

export const courseStrings: { readonly [language in Language]: CourseStrings } = { en };
