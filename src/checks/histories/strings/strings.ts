import type { Language } from '#model/language.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { historyComplaintsEnglish } from './en.ts';
import type { HistoryComplaints } from './types.ts';

export const historyComplaints: { readonly [language in Language]: HistoryComplaints } = {
  en: historyComplaintsEnglish,
};

/** The error that says so in every language; `line` null: of the whole text. */
export function historyComplaint(line: number | null, say: (words: HistoryComplaints) => string): TextError {
  return new TextError(
    sentence((language) => {
      const words = historyComplaints[language];
      return line === null ? say(words) : words.line(line, say(words));
    }),
  );
}
