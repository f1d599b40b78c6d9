/** Errors about a starting disk or quorums: what is wrong, and what would be right. */
import { defineStrings } from '#model/language.ts';
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import { errorsEnglish } from './en-errors.ts';

/** What can be wrong with a starting disk: what is shown of it is JSON, and some say what would be right. */
export type DiskProblem = Exclude<keyof typeof errorsEnglish, 'noField' | 'tooFewVotes'>;

export const threePhaseErrorStrings = defineStrings('threePhaseError', errorsEnglish);

export const threePhaseError = errorMaker(threePhaseErrorStrings);
