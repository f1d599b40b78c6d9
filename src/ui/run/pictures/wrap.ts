/** Breaks text into lines that fit: at spaces, and inside a word only if it is longer than a line. */
export function wrap(text: string, fits: (line: string) => boolean): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(/\s+/).filter(Boolean)) {
    const joined = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && fits(joined)) lines[lines.length - 1] = joined;
    else lines.push(...pieces(word, fits));
  }
  return lines;
}

function pieces(word: string, fits: (line: string) => boolean): readonly string[] {
  const lines: string[] = [];
  for (const letter of word) {
    if (lines.length > 0 && fits(lines.at(-1)! + letter)) lines[lines.length - 1] += letter;
    else lines.push(letter);
  }
  return lines;
}
