/** Adds an author's remark or title to a picture's caption, in which only quotation marks can set it apart. */
import { remarkStrings } from '#app/play/remarks/strings/en.ts';
import { joinSentences } from '#base/prose.ts';
import type { Language } from '#model/language.ts';

/** In characters. A note from an older file can be much longer than a caption. */
const MAX_QUOTED_LENGTH = 600;

/** The text on one line. It must not be able to end the quotation, and go on in the lab's name. */
function quotable(text: string): string {
  return text
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/(?<=^| )"|[“„‟〝]/g, '‘')
    .replace(/["”″＂〞]/g, '’');
}

export function withRemark(headline: string, remark: string, language: Language): string {
  const letters = Array.from(quotable(remark));
  if (letters.length === 0) return headline;
  const text = letters.slice(0, MAX_QUOTED_LENGTH).join('') + (letters.length > MAX_QUOTED_LENGTH ? '…' : '');
  return joinSentences([headline, remarkStrings[language].quoted(text)]);
}

/** Returns '' if there is no title. */
export function quoteTitle(title: string): string {
  const text = quotable(title);
  return text && `“${text}”`;
}
