import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { PresentationWords } from './types.ts';

export const presentationWords: { readonly [language in Language]: PresentationWords } = { en };
