/**
 * A text before the reader's language is known: one line in every language, as plain data, so that errors, load errors and
 * notes can carry it to the place where it is shown.
 */
import { FIXED_LANGUAGE, inEachLanguage, type Language } from './language.ts';

export type Sentence = { readonly [language in Language]: string };

/** The same thing said in every language; whatever is quoted in it, it stays one line. */
export function sentence(say: (language: Language) => string): Sentence {
  return inEachLanguage((language) => say(language).replace(/\s+/g, ' '));
}

/** Bad input, in words that may be shown: what was wrong and what would be right. The message is for logs. */
export class TextError extends Error {
  override readonly name = 'TextError';
  readonly said: Sentence;

  constructor(said: Sentence, options?: ErrorOptions) {
    super(said[FIXED_LANGUAGE], options);
    this.said = said;
  }
}

/** What an error says. One that was not made for readers says the same in all languages. */
export function errorSentence(error: unknown): Sentence {
  return error instanceof TextError
    ? error.said
    : sentence(() => (error instanceof Error ? error.message : String(error)));
}
