import { guardLines } from './memory-guard.ts';

/** Splits text into lines, whether they end in LF, CRLF or CR. */
export function splitLines(text: string): string[] {
  guardLines(text);
  return text.split(/\r\n?|\n/);
}
