import type { Language } from '#model/language.ts';
import { en, type PictureStrings } from './en.ts';

export const pictureStrings: { readonly [language in Language]: PictureStrings } = { en };
