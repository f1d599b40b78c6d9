/** What a Chinese input method types for the keys `,` (or `\`), `.` and `>`, apart from their full-width forms. */
const PUNCTUATION: { readonly [mark: string]: string } = { '、': ',', '。': '.', '》': '>', '\u3000': ' ' };

/** Replaces full-width letters, digits and punctuation, such as `１２，`, with their ASCII forms. */
export function toHalfWidth(text: string): string {
  return text.replaceAll(/[！-～、。》\u3000]/g, (mark) => PUNCTUATION[mark] ?? mark.normalize('NFKC'));
}
