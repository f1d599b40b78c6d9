/** Errors for goals that cannot be parsed. */
import { nearestName } from '#base/nearest-name.ts';
import { sentence, TextError } from '#model/sentence.ts';
import { syntaxStrings, type NameKind, type SyntaxStrings } from './strings/en.ts';

export function goalError(say: (strings: SyntaxStrings) => string): TextError {
  return new TextError(sentence((language) => say(syntaxStrings[language])));
}

/** Throws unless the name is known. */
export function requireName(kind: NameKind, typed: string, known: readonly string[]): void {
  if (known.includes(typed)) return;
  // Node names are all one character apart, so suggesting the nearest would be a guess.
  const meant = kind === 'node' || kind === 'client' ? null : nearestName(typed, known);
  throw goalError((strings) =>
    meant === null ? strings.unknown(kind, typed, known) : strings.misspelt(kind, typed, meant),
  );
}
