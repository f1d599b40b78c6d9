/** The words of attached programs, in every language. */
import type { Language } from '#model/language.ts';
import { complaintMaker } from '#protocols/kit/strings/errors.ts';
import { attachedEnglish } from './en.ts';
import type { AttachedWords } from './types.ts';

export const attachedWords: { readonly [language in Language]: AttachedWords } = { en: attachedEnglish };

export const attachedComplaint = complaintMaker(attachedWords);
