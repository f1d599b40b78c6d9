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
