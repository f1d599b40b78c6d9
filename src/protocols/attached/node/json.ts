/**
 * JSON that keeps 64-bit integers. Programs put ids and nanoseconds into them, and as doubles two different ones would be
 * equal. Such a number is read as `{ "$integer": "digits" }`, and written as a number again.
 */
import type { Plain } from '#model/protocol.ts';

/** The body of a message of Maelstrom's protocol: `type`, `msg_id`, `in_reply_to` and whatever else its sender wrote. */
export type Body = { readonly [field: string]: Plain };

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** Throws the SyntaxError of `JSON.parse`. */
export function parseJson(text: string): Plain {
  const read = JSON.parse(text) as Plain;
  if (!/\d{16}/.test(text)) return read;
  const isLong = (token: string) => /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token));
  return JSON.parse(
    text.replace(STRING_OR_NUMBER, (token) => (isLong(token) ? `{"$integer":"${token}"}` : token)),
  ) as Plain;
}

export function printJson(value: unknown): string {
  return JSON.stringify(value).replace(/\{"\$integer":"(-?\d+)"\}/g, '$1');
}

export function isRecord(value: unknown): value is { readonly [key: string]: Plain } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
