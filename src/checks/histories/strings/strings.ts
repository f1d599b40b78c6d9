import { defineStrings } from '#model/language.ts';
import { sentence, TextError, type Sentence } from '#model/sentence.ts';
import { historyNotesEnglish, type HistoryNoteStrings } from './en-notes.ts';
import { historyErrorsEnglish, type HistoryErrorStrings } from './en.ts';

export const historyErrorStrings = defineStrings('historyError', historyErrorsEnglish);

/** Creates a `TextError` from a text in the table. `line` is null if the error concerns the whole input. */
export function historyError(line: number | null, say: (strings: HistoryErrorStrings) => string): TextError {
  return new TextError(
    sentence((language) => {
      const strings = historyErrorStrings[language];
      return line === null ? say(strings) : strings.line(line, say(strings));
    }),
  );
}

export const historyNoteStrings = defineStrings('historyNote', historyNotesEnglish);

/** Creates a note that accompanies a verdict. */
export function historyNote(say: (strings: HistoryNoteStrings) => string): Sentence {
  return sentence((language) => say(historyNoteStrings[language]));
}
