/**
 * Joins, splits and counts texts that are already in the reader's language. Chinese has no spaces between words or
 * sentences, and uses full-width punctuation. Each function recognises that from the text, so it needs no language.
 */

/** The characters of scripts that are written without spaces, and their punctuation, for use in a character class. */
export const UNSPACED = '\\u2e80-\\u9fff\\uf900-\\ufaff\\uff01-\\uff60';

const HAS_UNSPACED = new RegExp(`[${UNSPACED}]`);
const EVERY_UNSPACED = new RegExp(`[${UNSPACED}]`, 'g');
/** A full-width mark includes the space after it. */
const ENDS_IN_FULL_WIDTH_MARK = /[。？！；：，）]”?$/;

/** Chinese needs about this many characters for what English says in one word, and takes about as long to read. */
const CHARACTERS_PER_WORD = 1.6;

/** Whether any of the texts contains Chinese. */
export function isUnspaced(...texts: readonly string[]): boolean {
  return texts.some((text) => HAS_UNSPACED.test(text));
}

/** What separates `text` from the next sentence: a space, except after full-width punctuation. */
export function spaceAfter(text: string): string {
  return ENDS_IN_FULL_WIDTH_MARK.test(text) ? '' : ' ';
}

export function joinSentences(sentences: readonly string[]): string {
  const [first = '', ...rest] = sentences;
  return rest.reduce((text, next) => text + spaceAfter(text) + next, first);
}

/** 'leader, term 2'. */
export function joinPhrases(phrases: readonly string[]): string {
  return phrases.join(isUnspaced(...phrases) ? '，' : ', ');
}

/** 'one thing happened; another did not'. */
export function joinClauses(clauses: readonly string[]): string {
  return clauses.join(isUnspaced(...clauses) ? '；' : '; ');
}

/** 'Latency: as the network'. */
export function withLabel(label: string, text: string): string {
  return isUnspaced(label, text) ? `${label}：${text}` : `${label}: ${text}`;
}

/** 'leader (paused)'. */
export function withRemark(text: string, remark: string): string {
  return isUnspaced(text, remark) ? `${text}（${remark}）` : `${text} (${remark})`;
}

export function withFullStop(text: string): string {
  return text + (isUnspaced(text) ? '。' : '.');
}

export function withoutFullStop(text: string): string {
  return text.replace(/[.。]$/, '');
}

export function firstSentence(text: string): string {
  return /^.*?(?:[.?!](?= \p{Lu})|[。？！][”）]*)/su.exec(text)?.[0] ?? text;
}

/** The number of words, or of the English words that take as long to read. A non-breaking space does not end a word. */
export function countWords(text: string): number {
  if (!isUnspaced(text)) return text.split(' ').length;
  const characters = text.match(EVERY_UNSPACED)!.filter((character) => /\p{L}/u.test(character));
  const words = text.replace(EVERY_UNSPACED, ' ').split(' ');
  return Math.ceil(characters.length / CHARACTERS_PER_WORD) + words.filter((word) => /[\p{L}\d]/u.test(word)).length;
}
