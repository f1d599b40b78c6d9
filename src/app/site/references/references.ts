/** Finds citations such as 'Raft §3.4; BHG §7.5' in a text and resolves them to references. */
import { REPORTS, WORKS } from './table.ts';

export interface Reference {
  /** The primary name used to cite it. */
  readonly name: string;
  /** The author, title and venue. A bug report is identified by its name alone. */
  readonly by: string;
  readonly title: string;
  readonly where: string;
  readonly url: string;
}

/** A segment of a text. `reference` is the work that it cites, or null. */
export interface Part {
  readonly text: string;
  readonly reference: Reference | null;
}

interface Entry {
  readonly reference: Reference;
  readonly names: readonly string[];
}

const lines = (table: string): readonly string[] => table.trim().split('\n');

const works = lines(WORKS).map((line): Entry => {
  const [names = '', by = '', title = '', where = '', url = ''] = line.split('|').map((cell) => cell.trim());
  const [name = '', ...others] = names.split(' = ');
  return { reference: { name, by, title, where, url }, names: [name, ...others] };
});

const reports = lines(REPORTS).map((line): Entry => {
  const [name = '', place = name] = line.split(' = ');
  const [repository = '', number] = place.split('#');
  const url =
    number === undefined
      ? `https://issues.apache.org/jira/browse/${name}`
      : `https://github.com/${repository}/issues/${number}`;
  return { reference: { name, by: '', title: '', where: '', url }, names: [name] };
});

export const REFERENCES: { readonly [kind in 'works' | 'reports']: readonly Reference[] } = {
  works: works.map(({ reference }) => reference),
  reports: reports.map(({ reference }) => reference),
};

const byName = new Map(
  [...works, ...reports].flatMap(({ reference, names }) => names.map((name) => [name, reference])),
);

/** Matches whole words only, longest names first, because 'Skeen ’82' and 'Skeen' are different works. */
const NAMES = new RegExp(
  `(?<![\\p{sc=Latin}\\d/])(?:${[...byName.keys()]
    .toSorted((a, b) => b.length - a.length)
    .map((name) => `(?:${name.replaceAll(/[.*+?^$(){}|[\]\\]/g, '\\$&').replace('…', '\\w+')})`)
    .join('|')})(?![\\p{sc=Latin}\\d])`,
  'gu',
);

/**
 * Splits a text into parts. A citation extends to the next citation or closing punctuation, as in 'Raft §3.6.1 with
 * §3.6.3'.
 */
export function partsOf(text: string): readonly Part[] {
  const parts: Part[] = [];
  let end = 0;
  const found = [...text.matchAll(NAMES)];
  for (const [index, match] of found.entries()) {
    const [whole = ''] = text.slice(match.index, found[index + 1]?.index).split(/[;；。）]/);
    const citation = whole.replace(/[\s,.)，、]+$/, '');
    // Only the source code entry has a wildcard name.
    const reference = byName.get(match[0]) ?? byName.get('….java')!;
    parts.push({ text: text.slice(end, match.index), reference: null }, { text: citation, reference });
    end = match.index + citation.length;
  }
  return [...parts, { text: text.slice(end), reference: null }].filter((part) => part.text !== '');
}
