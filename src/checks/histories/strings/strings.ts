import type { Language } from '#model/language.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { historyErrorsEnglish, type HistoryErrorStrings } from './en.ts';

export const historyErrorStrings: { readonly [language in Language]: HistoryErrorStrings } = {
  en: historyErrorsEnglish,
};

/** The error that says so in every language; `line` null: of the whole text. */
export function historyError(line: number | null, say: (strings: HistoryErrorStrings) => string): TextError {
  return new TextError(
    sentence((language) => {
      const strings = historyErrorStrings[language];
      return line === null ? say(strings) : strings.line(line, say(strings));
    }),
  );
}
