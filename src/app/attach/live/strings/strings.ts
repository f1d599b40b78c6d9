import type { Language } from '#model/language.ts';
import { en, type LiveStrings } from './en.ts';

export const liveStrings: { readonly [language in Language]: LiveStrings } = { en };
