/** One-line texts that are created before the reader's language is known, such as error messages. */
import { FIXED_LANGUAGE, type Language } from './language.ts';
import { SETTING_KEYS, type SettingNames } from './setting-names.ts';

/**
 * Holds only the English text, because notes carry sentences and a run must not depend on which languages are loaded.
 * Use `sentenceIn` to show one.
 */
export type Sentence = { readonly en: string };

type Render = (language: Language, names: SettingNames) => string;

const renderers = new WeakMap<Sentence, Render>();

/** Creates a sentence. Line breaks in quoted input become spaces. */
export function sentence(render: Render): Sentence {
  const oneLine: Render = (language, names) => render(language, names).replace(/\s+/g, ' ');
  const created = { en: oneLine(FIXED_LANGUAGE, SETTING_KEYS) };
  renderers.set(created, oneLine);
  return created;
}

/** The text in the given language. A copy of a sentence, such as one from a worker, stays English; see `TextRef`. */
export function sentenceIn(text: Sentence, language: Language, names = SETTING_KEYS): string {
  return renderers.get(text)?.(language, names) ?? text.en;
}

/** An error about bad input whose text can be shown to the user. `message` is the English text, for logs. */
export class TextError extends Error {
  override readonly name = 'TextError';
  readonly said: Sentence;

  constructor(said: Sentence, options?: ErrorOptions) {
    super(said.en, options);
    this.said = said;
  }
}

/** The mistake is in a setting, even if it was found while reading a disk. */
export class SettingTextError extends TextError {}

/** The text of any error. Only a `TextError` is translated. */
export function errorSentence(error: unknown): Sentence {
  return error instanceof TextError
    ? error.said
    : sentence(() => (error instanceof Error ? error.message : String(error)));
}
