import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { PaletteWords } from './types.ts';

export const paletteWords: { readonly [language in Language]: PaletteWords } = { en };
