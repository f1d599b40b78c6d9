import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { ChoiceWords } from './types.ts';

export const choiceWords: { readonly [language in Language]: ChoiceWords } = { en };
