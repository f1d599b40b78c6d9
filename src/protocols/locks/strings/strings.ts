import type { Language } from '#model/language.ts';
import { english, type LockStrings } from './en.ts';

export const lockStrings: { readonly [language in Language]: LockStrings } = { en: english };
