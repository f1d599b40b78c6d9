/**
 * Parses times. This is separate from `text.ts` so that the nodes' workers do not load the plan parser and its texts.
 */
import type { Millis } from './protocol.ts';

/** Parses `1200ms`, `1200` or `1.2s`. Returns null if the word is not a time. */
export function millisIn(word: string): Millis | null {
  const match = /^(\d+(?:\.\d+)?)(ms|s)?$/.exec(word);
  return match === null ? null : Math.round(Number(match[1]) * (match[2] === 's' ? 1000 : 1));
}

/** Like `millisIn`, but returns null instead of rounding, for values where `0.4ms` must not become 0. */
export function wholeMillisIn(word: string): Millis | null {
  return /\.(?:\d{4,}s|\d+(?:ms)?)$/.test(word) ? null : millisIn(word);
}
