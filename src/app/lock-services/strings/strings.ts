import type { Language } from '#model/language.ts';
import { en, type LockServiceStrings } from './en.ts';

export const lockServiceStrings: { readonly [language in Language]: LockServiceStrings } = { en };
