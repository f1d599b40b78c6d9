import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { RuleLabWords } from './types.ts';

export const ruleLabWords: { readonly [language in Language]: RuleLabWords } = { en };
