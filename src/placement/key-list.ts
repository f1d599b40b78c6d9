/** Reads and writes a list of keys, for the command line, the library and the page. */
import { guardPieces } from '#base/memory-guard.ts';
import { LIST_MARKER } from './list-marker.ts';

const KEY_BYTES = 48;
const QUOTED = /^"(?:[^"\\]|\\.)*"$/s;
const CELL = /\s*"(?:[^"\\]|\\.)*"\s*(?=[,，、]|$)|[^,，、]+/g;
const COMMA = /[,，、]/;
const LAST_COMMA = /[,，、]$/;

/**
 * Each line is a key, without the spaces around it, and an empty line is none. Keys often contain commas, so those
 * separate keys only in a list that is on one line, or whose lines end in one.
 */
export function readKeyList(text: string): readonly string[] {
  // A lone carriage return is part of a key, unless the text has no other line breaks.
  const lines = text
    .split(text.includes('\n') ? '\n' : '\r')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  const items = lines[0]?.endsWith(':') ? lines.slice(1) : lines;
  if (items.length > 1 && items.every((line) => LIST_MARKER.test(line)))
    return items.map((line) => readKey(line.replace(LIST_MARKER, '')));
  if (!lines.every((line, index) => index === lines.length - 1 || LAST_COMMA.test(line))) return lines.map(readKey);
  guardPieces(text, ',，、', KEY_BYTES);
  return lines
    .flatMap((line) => line.match(CELL) ?? [])
    .filter((cell) => cell.trim() !== '')
    .map(readKey);
}

/** A key in double quotes is a JSON string, so it can be empty or have spaces at its ends. */
export function readKey(text: string): string {
  const key = text.trim();
  if (!QUOTED.test(key)) return key;
  try {
    return JSON.parse(key) as string;
  } catch {
    // Its backslashes are not escapes, as in a Windows path.
    return key.slice(1, -1);
  }
}

/** Quotes a key that would otherwise be read as something else. */
export function writeKey(key: string): string {
  const isPlain = key !== '' && readKey(key) === key && !/[\r\n]/.test(key) && !COMMA.test(key);
  return isPlain && !LIST_MARKER.test(key) ? key : JSON.stringify(key);
}
