/** Collects texts in the pseudo-language, and reports those that no string table has marked. */
import { textsGiven, textOutsideMarks } from './pseudo-language.ts';
import { isUntranslated } from './untranslated.ts';

export class SeenTexts {
  /** The current screen, for the test's report. */
  place = '';
  /** Text found outside the translation marks, and where. */
  private readonly found = new Map<string, { readonly place: string; readonly how: string; readonly rest: string }>();

  /** `how` is the element or attribute that holds the text, or 'line' for a line of an export or part of a sentence. */
  see(text: string, how: string): void {
    const rest = textOutsideMarks(text);
    if (rest !== '') this.found.set(`${how} ${rest}`, { place: this.place, how, rest });
  }

  /** Returns the text seen since the last call that is in no string table, including phrases passed into sentences. */
  untranslated(): readonly string[] {
    for (const text of textsGiven) if (text.includes(' ') && !text.startsWith('{')) this.see(text, 'line');
    const all = [...this.found.values()]
      .filter(({ how, rest }) => !isUntranslated(rest, how))
      .map(({ place, how, rest }) => `${place}, ${how}: ${rest}`);
    this.found.clear();
    textsGiven.clear();
    return all;
  }
}
