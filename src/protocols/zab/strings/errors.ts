/** What is wrong with a starting disk or with who is to observe, and what would be right. Errors are made of these. */
import { defineStrings } from '#model/language.ts';
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import { zabErrorsEnglish } from './en-errors.ts';

export const zabErrorStrings = defineStrings('zabError', zabErrorsEnglish);

export const zabError = errorMaker(zabErrorStrings);
