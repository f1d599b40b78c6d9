import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { FaultWords } from './types.ts';

export const faultWords: { readonly [language in Language]: FaultWords } = { en };
