import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { GoalStrings } from './types.ts';

export const goalStrings: { readonly [language in Language]: GoalStrings } = { en };
