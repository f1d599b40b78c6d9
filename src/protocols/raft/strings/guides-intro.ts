import type { Language } from '#model/language.ts';
import { en } from './en-guides-intro.ts';

export const raftIntroStrings: { readonly [language in Language]: typeof en } = { en };
