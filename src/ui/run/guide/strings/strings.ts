import type { Language } from '#model/language.ts';
import { en, type GuideStrings } from './en.ts';

export const guideStrings: { readonly [language in Language]: GuideStrings } = { en };
