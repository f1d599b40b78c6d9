import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { GuideStrings } from './types.ts';

export const guideStrings: { readonly [language in Language]: GuideStrings } = { en };
