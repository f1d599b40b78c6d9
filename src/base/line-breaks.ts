/** Where a line may be broken in text that is drawn, and therefore not wrapped by the browser. */
import { UNSPACED } from './prose.ts';

const OPENING = '（“‘《「『【(\\[';
const CLOSING = '，。、；：？！）”’》」』】…—%,.;:?!)\\]';

/** Spaces, or the gap beside a Chinese character, unless it follows an opening mark or precedes a closing one. */
const BREAK = new RegExp(
  `\\s+|(?<=[^\\s${OPENING}])(?:(?<=[${UNSPACED}][${CLOSING}]*)|(?=[${OPENING}]*[${UNSPACED}]))(?=[^\\s${CLOSING}])`,
  'gu',
);

/** A line may end at `end`, and the next one then begins at `next`. What lies between them is white space. */
export interface LineBreak {
  readonly end: number;
  readonly next: number;
}

export function lineBreaksIn(text: string): readonly LineBreak[] {
  return Array.from(text.matchAll(BREAK), ({ index, 0: space }) => ({ end: index, next: index + space.length }));
}

/** Breaks text into lines that fit. A word is split only if it is longer than a line. */
export function wrap(text: string, fits: (line: string) => boolean): readonly string[] {
  const whole = text.trim();
  const lines: string[] = [];
  let [start, space] = [0, ''];
  for (const { end, next } of [...lineBreaksIn(whole), { end: whole.length, next: whole.length }]) {
    const word = whole.slice(start, end);
    const joined = `${lines.at(-1)}${space}${word}`;
    if (lines.length > 0 && fits(joined)) lines[lines.length - 1] = joined;
    else lines.push(...splitWord(word, fits));
    [start, space] = [next, next > end ? ' ' : ''];
  }
  return lines;
}

function splitWord(word: string, fits: (line: string) => boolean): readonly string[] {
  const lines: string[] = [];
  for (const letter of word) {
    if (lines.length > 0 && fits(lines.at(-1)! + letter)) lines[lines.length - 1] += letter;
    else lines.push(letter);
  }
  return lines;
}
