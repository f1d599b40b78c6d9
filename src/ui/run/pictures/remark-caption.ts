/** Adds an author's remark to a picture's caption, in which only quotation marks can set it apart. */
import { remarkStrings } from '#app/play/remarks/strings/en.ts';
import { joinSentences } from '#base/prose.ts';
import type { Language } from '#model/language.ts';

/** In characters. A note from an older file can be much longer than a caption. */
const MAX_QUOTED_LENGTH = 600;

export function withRemark(headline: string, remark: string, language: Language): string {
  // The remark must not be able to end the quotation, and go on in the lab's name.
  const letters = Array.from(
    remark
      .trim()
      .replace(/\s+/g, ' ')
      .replace(/(?<=^| )"|[“„‟〝]/g, '‘')
      .replace(/["”″＂〞]/g, '’'),
  );
  if (letters.length === 0) return headline;
  const text = letters.slice(0, MAX_QUOTED_LENGTH).join('') + (letters.length > MAX_QUOTED_LENGTH ? '…' : '');
  return joinSentences([headline, remarkStrings[language].quoted(text)]);
}
