import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { GoalWords } from './types.ts';

export const goalWords: { readonly [language in Language]: GoalWords } = { en };
