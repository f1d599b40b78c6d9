import { defineStrings } from '#model/language.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { pairingErrorsEnglish, type PairingErrorStrings } from './en.ts';

export const pairingErrorStrings = defineStrings('pairingError', pairingErrorsEnglish);

/** Creates a `TextError` from a text in the table. */
export function pairingError(say: (strings: PairingErrorStrings) => string): TextError {
  return new TextError(sentence((language) => say(pairingErrorStrings[language])));
}
