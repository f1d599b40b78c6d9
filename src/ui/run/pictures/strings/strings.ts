import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { PictureStrings } from './types.ts';

export const pictureStrings: { readonly [language in Language]: PictureStrings } = { en };
