import type { Language } from '#model/language.ts';
import { en, type PaletteStrings } from './en.ts';

export const paletteStrings: { readonly [language in Language]: PaletteStrings } = { en };
