import type { Language } from '#model/language.ts';
import { en } from './en.ts';
import type { PictureWords } from './types.ts';

export const pictureWords: { readonly [language in Language]: PictureWords } = { en };
