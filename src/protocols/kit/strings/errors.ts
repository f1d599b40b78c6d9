/** Errors about what people typed, in every language. */
import type { Language } from '#model/language.ts';
import { sentence, TextError } from '#model/sentence.ts';

/** Makes the error that says so in every language. */
export function errorMaker<C>(translations: { readonly [language in Language]: C }) {
  return (say: (strings: C, language: Language) => string): TextError =>
    new TextError(sentence((language) => say(translations[language], language)));
}
