import { defineStrings } from '#model/language.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { anomaliesEnglish, transactionErrorsEnglish, type TransactionErrorStrings } from './en.ts';

export const transactionErrorStrings = defineStrings('transactionError', transactionErrorsEnglish);

export const anomalyStrings = defineStrings('anomaly', anomaliesEnglish);

/** Creates a `TextError` from a text in the table. */
export function transactionError(say: (strings: TransactionErrorStrings) => string): TextError {
  return new TextError(sentence((language) => say(transactionErrorStrings[language])));
}
