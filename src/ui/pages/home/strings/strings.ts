import type { Language } from '#model/language.ts';
import { en, type HomeStrings } from './en.ts';

export const homeStrings: { readonly [language in Language]: HomeStrings } = { en };
