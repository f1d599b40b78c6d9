/** What is wrong with a command, a role or a starting disk of Paxos, and what would be right. Errors are made of these. */
import { defineStrings } from '#model/language.ts';
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import { paxosErrorsEnglish } from './en-errors.ts';

export const paxosErrorStrings = defineStrings('paxosError', paxosErrorsEnglish);

export const paxosError = errorMaker(paxosErrorStrings);
