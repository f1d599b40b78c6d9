/**
 * The width of text in columns, as in a terminal: a Chinese, Japanese or Korean character takes two, and a Latin letter
 * one. Use it instead of `length` wherever text must fit and cannot be measured.
 */

/** Wide characters outside this range are surrogate pairs, whose length is already 2. */
const WIDE = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe4f\uff01-\uff60\uffe0-\uffe6]/g;

export function displayWidth(text: string): number {
  return text.length + (text.match(WIDE)?.length ?? 0);
}

/** Returns the text if it fits in `columns`, and otherwise as much of its start as fits together with an ellipsis. */
export function cutToColumns(text: string, columns: number): string {
  if (displayWidth(text) <= columns) return text;
  let [kept, used] = ['', 1];
  for (const character of text) {
    used += displayWidth(character);
    if (used > columns) break;
    kept += character;
  }
  return `${kept}…`;
}

/** Like `padStart`, but in columns. */
export function alignRight(text: string, columns: number): string {
  return ' '.repeat(Math.max(0, columns - displayWidth(text))) + text;
}

/** Like `padEnd`, but in columns. */
export function alignLeft(text: string, columns: number): string {
  return text + ' '.repeat(Math.max(0, columns - displayWidth(text)));
}
