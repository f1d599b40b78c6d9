import type { Language } from '#model/language.ts';
import { en, type GoalStrings } from './en.ts';

export const goalStrings: { readonly [language in Language]: GoalStrings } = { en };
