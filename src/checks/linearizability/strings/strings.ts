import type { Language } from '#model/language.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { pairingComplaintsEnglish } from './en.ts';
import type { PairingComplaints } from './types.ts';

export const pairingComplaints: { readonly [language in Language]: PairingComplaints } = {
  en: pairingComplaintsEnglish,
};

/** The error that says so in every language. */
export function pairingComplaint(say: (words: PairingComplaints) => string): TextError {
  return new TextError(sentence((language) => say(pairingComplaints[language])));
}
