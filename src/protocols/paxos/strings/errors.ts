/** What is wrong with a command, a role or a starting disk of Paxos, and what would be right. Errors are made of these. */
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import { paxosErrorsEnglish } from './en-errors.ts';

export const paxosError = errorMaker({ en: paxosErrorsEnglish });
