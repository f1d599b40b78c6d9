import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { PaletteStrings } from './types.ts';

export const paletteStrings: { readonly [language in Language]: PaletteStrings } = { en };
