import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { LiveStrings } from './types.ts';

export const liveStrings: { readonly [language in Language]: LiveStrings } = { en };
