import type { Language } from '#model/language.ts';
import { en, type StageStrings } from './en.ts';

export const stageStrings: { readonly [language in Language]: StageStrings } = { en };
