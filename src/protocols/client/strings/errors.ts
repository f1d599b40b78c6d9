/** Errors about a client's command, in every language: they stand apart from what the view says. */
import type { Language } from '#model/language.ts';
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import { clientErrorsEnglish } from './en-errors.ts';

type ClientErrorStrings = typeof clientErrorsEnglish;

export const clientErrorStrings: { readonly [language in Language]: ClientErrorStrings } = { en: clientErrorsEnglish };

export const clientError = errorMaker(clientErrorStrings);
