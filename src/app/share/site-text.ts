/** Reads sites and round trips as they are typed on the command line. */
import type { NodeId } from '#model/protocol.ts';
import { TextError } from '#model/sentence.ts';
import type { NodesBySite, RoundTripParts } from './sites.ts';
import { detailed } from './strings/strings.ts';

function entriesIn(text: string, separator: RegExp): readonly string[] {
  return text
    .split(separator)
    .map((entry) => entry.trim())
    .filter(Boolean);
}

/** Reads `Frankfurt: fra-1 fra-2; Dublin: dub-1`. A line break works like a semicolon, and a comma like a space. */
export function parseSiteList(text: string): NodesBySite {
  const sites = new Map<string, readonly NodeId[]>();
  for (const entry of entriesIn(text, /[;|\n]/)) {
    const [site = '', nodes, ...others] = entry.split(':').map((part) => part.trim());
    if (nodes === undefined || others.length > 0)
      throw new TextError(detailed(({ sites: say }) => say.notAList(entry)));
    sites.set(site, [...(sites.get(site) ?? []), ...entriesIn(nodes, /[\s,]/)]);
  }
  return Object.fromEntries(sites);
}

/** Reads `2ms`, or `Frankfurt-Dublin 25ms; Frankfurt-Virginia 90ms`. */
export function parseRoundTrips(text: string): RoundTripParts {
  if (/^\s*[\d.]+\s*\w*\s*$/.test(text)) return text.replaceAll(' ', '');
  const times = new Map<string, string>();
  for (const entry of entriesIn(text, /[;,\n]/)) {
    const [pair = '', ...words] = entry.split(/[\s=:]+/);
    const time = words.join('');
    // The other spelling of a pair is compared later, when the sites are known.
    if ((times.get(pair) ?? time) !== time) throw new TextError(detailed(({ sites }) => sites.repeated(pair)));
    times.set(pair, time);
  }
  return Object.fromEntries(times);
}
