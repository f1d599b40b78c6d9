/** What is wrong with an administrator's command, the setting `members` or a starting disk, and what would be right. Errors are made of these. */
import { defineStrings } from '#model/language.ts';
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import { multiPaxosErrorsEnglish } from './en-errors.ts';

export const multiPaxosErrorStrings = defineStrings('multiPaxosError', multiPaxosErrorsEnglish);

export const multiPaxosError = errorMaker(multiPaxosErrorStrings);
