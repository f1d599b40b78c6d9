import { toHalfWidth } from './half-width.ts';

/** The form in which a filter compares text: lower case, with half-width letters, digits and punctuation. */
export function foldForFilter(text: string): string {
  return toHalfWidth(text).toLowerCase();
}

/** Spaces, Chinese punctuation between words, and the seams between Chinese characters and letters or digits. */
const WORD_BREAK = /[\s，、。？“”]+|(?<=\p{sc=Han})(?=[a-z\dａ-ｚ０-９])|(?<=[a-z\dａ-ｚ０-９])(?=\p{sc=Han})/u;

/** The folded words that were typed into a filter. “Raft投票” is two words. */
export function filterWords(query: string): readonly string[] {
  return query
    .toLowerCase()
    .split(WORD_BREAK)
    .filter((word) => word !== '')
    .map(foldForFilter);
}
