/** Errors about a transaction as text: what is wrong, and what would be right. */
import { errorMaker } from '#protocols/kit/strings/errors.ts';
import { transactionErrorsEnglish } from './en.ts';

export const transactionErrorStrings = { en: transactionErrorsEnglish };

export const transactionError = errorMaker(transactionErrorStrings);
