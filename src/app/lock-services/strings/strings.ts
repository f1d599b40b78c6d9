import type { Language } from '#model/language.ts';
import { en, type LockServiceWords } from './en.ts';

export const lockServiceWords: { readonly [language in Language]: LockServiceWords } = { en };
