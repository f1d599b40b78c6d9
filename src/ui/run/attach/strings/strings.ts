import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { AttachedStrings } from './types.ts';

export const attachedStrings: { readonly [language in Language]: AttachedStrings } = { en };
