import type { Language } from '#model/language.ts';
import { english, type LockWords } from './en.ts';

export const lockWords: { readonly [language in Language]: LockWords } = { en: english };
