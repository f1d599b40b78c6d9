import type { Language } from '#model/language.ts';
import { en, type PresentationStrings } from './en.ts';

export const presentationStrings: { readonly [language in Language]: PresentationStrings } = { en };
