import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { StageWords } from './types.ts';

export const stageWords: { readonly [language in Language]: StageWords } = { en };
