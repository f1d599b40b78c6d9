import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { LiveWords } from './types.ts';

export const liveWords: { readonly [language in Language]: LiveWords } = { en };
