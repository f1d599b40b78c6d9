import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { FaultStrings } from './types.ts';

export const faultStrings: { readonly [language in Language]: FaultStrings } = { en };
