import type { Language } from '#model/language.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { anomaliesEnglish, transactionErrorsEnglish, type AnomalyStrings, type TransactionErrorStrings } from './en.ts';

export const transactionErrorStrings: { readonly [language in Language]: TransactionErrorStrings } = {
  en: transactionErrorsEnglish,
};

export const anomalyStrings: { readonly [language in Language]: AnomalyStrings } = {
  en: anomaliesEnglish,
};

/** The error that says so in every language. */
export function transactionError(say: (strings: TransactionErrorStrings) => string): TextError {
  return new TextError(sentence((language) => say(transactionErrorStrings[language])));
}
