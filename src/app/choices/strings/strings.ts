import type { Language } from '#model/language.ts';
import { en, type ChoiceStrings } from './en.ts';

export const choiceStrings: { readonly [language in Language]: ChoiceStrings } = { en };
