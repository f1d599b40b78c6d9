import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { PresentationStrings } from './types.ts';

export const presentationStrings: { readonly [language in Language]: PresentationStrings } = { en };
