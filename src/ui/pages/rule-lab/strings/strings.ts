import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { RuleLabStrings } from './types.ts';

export const ruleLabStrings: { readonly [language in Language]: RuleLabStrings } = { en };
