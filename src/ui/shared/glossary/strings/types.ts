/** The words of the glossary. A language is one more file here; a missing key is a compile error. */
import type { GlossaryEntry } from '#model/protocol-strings.ts';

export interface GlossaryStrings {
  readonly title: string;
  readonly text: string;
  /** The heading of what a protocol's labels say, by its name. */
  readonly of: (protocol: string) => string;
  /** Under an explanation that was reached by key. */
  readonly otherWords: string;
  /** In a tip that does not stand at the word itself. */
  readonly line: (word: string, meaning: string) => string;
  readonly ofLab: string;
  /** What the lab's own labels say, whatever protocol runs. */
  readonly lab: readonly GlossaryEntry[];
}
