import type { Language } from '#model/language.ts';
import { en, type RuleLabStrings } from './en.ts';

export const ruleLabStrings: { readonly [language in Language]: RuleLabStrings } = { en };
