import type { Language } from '#model/language.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { anomaliesEnglish, transactionComplaintsEnglish } from './en.ts';
import type { AnomalyWords, TransactionComplaints } from './types.ts';

export const transactionComplaints: { readonly [language in Language]: TransactionComplaints } = {
  en: transactionComplaintsEnglish,
};

export const anomalyWords: { readonly [language in Language]: AnomalyWords } = {
  en: anomaliesEnglish,
};

/** The error that says so in every language. */
export function transactionComplaint(say: (words: TransactionComplaints) => string): TextError {
  return new TextError(sentence((language) => say(transactionComplaints[language])));
}
