import type { Language } from '#model/language.ts';
import { en, type LockServicesViewWords } from './en.ts';

export const lockServicesViewWords: { readonly [language in Language]: LockServicesViewWords } = { en };
