import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { AttachedWords } from './types.ts';

export const attachedWords: { readonly [language in Language]: AttachedWords } = { en };
