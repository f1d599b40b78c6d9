/** Reads the values of `--servers`, `--clients` and `--round-trips`. */
import { parseRoundTrips, parseSiteList } from '#app/share/site-text.ts';
import type { NodeParts, RoundTripParts } from '#app/share/sites.ts';
import { LANGUAGE } from '#library/input.ts';
import { errorSentence } from '#model/sentence.ts';
import { splitList, wholeNumber } from './arguments.ts';
import { BadInput } from './command.ts';

/** These are attempts at a count, and not the name of a single node. */
const COUNT_WORD = /^(?:n|no|none|zero|one|two|three|four|five|six|seven|eight|nine|ten|many|all|max|auto)$/i;

export function nodesIn(flag: string, text: string): NodeParts {
  if (text.includes(':')) return readFlag(flag, () => parseSiteList(text));
  const isName = /^\p{L}/u.test(text) && !COUNT_WORD.test(text);
  return text.includes(',') || isName ? splitList(text) : wholeNumber(flag, text);
}

export function roundTripsIn(text: string | undefined): RoundTripParts | undefined {
  return text === undefined ? undefined : readFlag('--round-trips', () => parseRoundTrips(text));
}

function readFlag<T>(flag: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new BadInput(`${flag}: ${errorSentence(error)[LANGUAGE]}`);
  }
}
