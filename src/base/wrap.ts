/** Wraps text that is drawn. */
import { lineBreaksIn } from './line-breaks.ts';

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
