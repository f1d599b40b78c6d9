/** Decodes a file's bytes, for both the page and the command line. */
import { sentence, TextError } from '#model/sentence.ts';
import { appStrings } from '#app/strings/en.ts';

/** The maximum file size, in bytes. No parser needs more, and some machines lack the memory. */
export const LARGEST_FILE = 200_000_000;

/** Call this before reading a file. Throws a TextError if it is too large. */
export function admitFile(bytes: number, largest = LARGEST_FILE): void {
  if (bytes > largest)
    throw new TextError(sentence((language) => appStrings[language].problems.tooLarge(largest / 1_000_000)));
}

/** Like `decodeFile`, but also refuses NUL characters, because UTF-16 without a byte order mark can be valid UTF-8. */
export function textOfFile(bytes: Uint8Array): string {
  const text = decodeFile(bytes);
  if (text.includes('\0')) throw new TextError(sentence((language) => appStrings[language].problems.nulCharacters));
  return text;
}

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark. Throws a TextError on invalid bytes, because replacing them could
 * make different values equal.
 */
export function decodeFile(bytes: Uint8Array): string {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
  } catch {
    const [before = ''] = lenientTextOfFile(bytes).split('\ufffd', 1);
    const line = before.split('\n').length;
    throw new TextError(sentence((language) => appStrings[language].problems.notText(line)));
  }
}

/** Like `decodeFile`, but bytes that are not text become replacement characters. */
export function lenientTextOfFile(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

function encodingOf([first, second]: Uint8Array): string {
  return first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}
