import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ChoiceStrings } from './types.ts';

export const choiceStrings: { readonly [language in Language]: ChoiceStrings } = { en };
