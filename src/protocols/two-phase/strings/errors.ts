/** Errors about an operator's word, a setting or a starting disk: what is wrong, and what would be right. */
import { defineStrings } from '#model/language.ts';
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import { errorsEnglish } from './en-errors.ts';

export const twoPhaseErrorStrings = defineStrings('twoPhaseError', errorsEnglish);

export const inputError = errorMaker(twoPhaseErrorStrings);
