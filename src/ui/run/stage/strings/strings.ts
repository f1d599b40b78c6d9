import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { StageStrings } from './types.ts';

export const stageStrings: { readonly [language in Language]: StageStrings } = { en };
