/** The form of the names of servers, clients and sites. `names.ts` says why a name is refused. */
import { millisIn } from './time-text.ts';

export const MAX_NAME_LENGTH = 32;

/** Full-width letters are left out, because the parser reads them as their ASCII forms. */
const LETTER = String.raw`(?:(?![\uff00-\uffef])[\p{L}\w])`;

/** The pattern of a name of any length. It needs the `u` flag. */
export const NAME = String.raw`(?!_)${LETTER}(?:(?:${LETTER}|[.-])*${LETTER})?`;

const WHOLE_NAME = new RegExp(`^${NAME}$`, 'u');

export function hasNameCharacters(word: string): boolean {
  return WHOLE_NAME.test(word);
}

/** Such a word would be taken for a count or a time, and JavaScript sorts a whole number before an object's other keys. */
export function isNumberOrTime(word: string): boolean {
  return millisIn(word) !== null;
}

/** Whether the word has the form of a name. It may still be a reserved word. */
export function isName(word: string): boolean {
  return word.length <= MAX_NAME_LENGTH && hasNameCharacters(word) && !isNumberOrTime(word);
}

const ANY_NAME = new RegExp(NAME, 'gu');

/** The words of a command or a setting that can be names. Both `fra-1` and the `c1` of `c1.3` are among them. */
export function possibleNamesIn(text: string): readonly string[] {
  return [...(text.match(ANY_NAME) ?? []), ...text.split(/\W+/)];
}

/** Renames the nodes in a command or a setting. `rename` returns any other word as it is. */
export function renameIn(text: string, rename: (word: string) => string): string {
  return text.replaceAll(ANY_NAME, (word) => {
    const renamed = rename(word);
    return renamed === word ? word.replaceAll(/\w+/g, (part) => rename(part)) : renamed;
  });
}

/** A pattern that matches these names where they are not part of a longer one. */
export function patternOfNames(names: readonly string[]): string {
  return String.raw`(?<!\w[.-]?)(?:${names.map((name) => name.replaceAll('.', '[.]')).join('|')})(?![.-]?\w)`;
}
