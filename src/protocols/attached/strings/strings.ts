/** The words of attached programs, in every language. */
import type { Language } from '#model/language.ts';
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import { attachedEnglish, type AttachedStrings } from './en.ts';

export const attachedStrings: { readonly [language in Language]: AttachedStrings } = { en: attachedEnglish };

export const attachedError = errorMaker(attachedStrings);
