import type { Language } from '#model/language.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { pairingErrorsEnglish, type PairingErrorStrings } from './en.ts';

export const pairingErrorStrings: { readonly [language in Language]: PairingErrorStrings } = {
  en: pairingErrorsEnglish,
};

/** The error that says so in every language. */
export function pairingError(say: (strings: PairingErrorStrings) => string): TextError {
  return new TextError(sentence((language) => say(pairingErrorStrings[language])));
}
