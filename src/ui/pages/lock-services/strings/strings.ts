import type { Language } from '#model/language.ts';
import { en, type LockServicesViewStrings } from './en.ts';

export const lockServicesViewStrings: { readonly [language in Language]: LockServicesViewStrings } = { en };
