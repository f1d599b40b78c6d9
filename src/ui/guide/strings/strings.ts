import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { GuideWords } from './types.ts';

export const guideWords: { readonly [language in Language]: GuideWords } = { en };
