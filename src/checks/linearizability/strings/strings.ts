import { defineStrings } from '#model/language.ts';
import type { Plain } from '#model/protocol.ts';
import { sentence, TextError, type Sentence } from '#model/sentence.ts';
import { pairingErrorsEnglish, violationsEnglish, type PairingErrorStrings, type ViolationStrings } from './en.ts';

export const pairingErrorStrings = defineStrings('pairingError', pairingErrorsEnglish);

/** Creates a `TextError` from a text in the table. */
export function pairingError(say: (strings: PairingErrorStrings) => string): TextError {
  return new TextError(sentence((language) => say(pairingErrorStrings[language])));
}

export const violationStrings = defineStrings('historyViolation', violationsEnglish);

/** Says why an operation does not fit. */
export function because(say: (strings: ViolationStrings) => string): Sentence {
  return sentence((language) => say(violationStrings[language]));
}

const QUOTED_CHARACTERS = 60;

/** A value as JSON, shortened for use in a sentence. */
export function quote(value: Plain): string {
  const text = value === null ? 'nil' : JSON.stringify(value);
  return text.length <= QUOTED_CHARACTERS ? text : `${text.slice(0, QUOTED_CHARACTERS)}…`;
}
