import type { Language } from '#model/language.ts';
import { en, type AttachedStrings } from './en.ts';

export const attachedStrings: { readonly [language in Language]: AttachedStrings } = { en };
