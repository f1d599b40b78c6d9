import type { Language } from '#model/language.ts';
import { en, type FaultStrings } from './en.ts';

export const faultStrings: { readonly [language in Language]: FaultStrings } = { en };
