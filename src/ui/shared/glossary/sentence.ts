/** Finds glossary terms in sentences. */
import { UNSPACED } from '#base/prose.ts';
import type { Glossary } from './glossary.ts';

/** A piece of text. `meaning` is null for the text between terms. */
export interface Piece {
  readonly text: string;
  readonly meaning: string | null;
}

interface Index {
  readonly pattern: RegExp;
  readonly meanings: ReadonlyMap<string, string>;
}

const indexes = new WeakMap<Glossary, Index>();

function indexOf({ lab, protocol }: Glossary): Index {
  // If both glossaries define a term, the protocol's definition wins.
  const meanings = new Map(
    [...lab, ...protocol].flatMap(({ forms, labelsOnly = [], text }) =>
      forms.filter((form) => !labelsOnly.includes(form)).map((form) => [form.toLowerCase(), text] as const),
    ),
  );
  const longestFirst = [...meanings.keys()]
    .toSorted((one, other) => other.length - one.length)
    .map((form) => form.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  // Chinese has no word boundaries, so a term may touch anything at an end that is a Chinese character.
  const [start, end] = [`(?:(?<![\\w-])|(?=[${UNSPACED}]))`, `(?:(?![\\w-])|(?<=[${UNSPACED}]))`];
  // Include a possessive ending, so that a line never starts with the apostrophe.
  return { pattern: new RegExp(`${start}(${longestFirst.join('|')})(?:’s)?${end}`, 'gi'), meanings };
}

const ONE_CHARACTER = new RegExp(`^[${UNSPACED}]$`);
let segmenter: Intl.Segmenter | undefined;

/**
 * A Chinese term of one character is often part of an unrelated word, as 键 (key) is of 关键 (crucial). Longer terms are
 * not checked, because the browser's dictionary lacks most technical words and would split them in the wrong places.
 */
function isPartOfWord(term: string, text: string, start: number): boolean {
  if (!ONE_CHARACTER.test(term) || Intl.Segmenter === undefined) return false;
  segmenter ??= new Intl.Segmenter('zh', { granularity: 'word' });
  return segmenter.segment(text).containing(start)!.segment !== term;
}

interface Use {
  readonly word: string;
  readonly start: number;
  readonly meaning: string;
}

/** Returns every occurrence of a glossary term in the text. */
export function usesIn(glossary: Glossary, text: string): readonly Use[] {
  const index = indexes.get(glossary) ?? indexOf(glossary);
  indexes.set(glossary, index);
  return [...text.matchAll(index.pattern)].flatMap((match) => {
    const meaning = index.meanings.get(match[1]!.toLowerCase());
    const [word, start] = [match[0], match.index];
    return meaning === undefined || isPartOfWord(word, text, start) ? [] : [{ word, start, meaning }];
  });
}

/** The maximum number of definitions in a tooltip, so that it does not cover too much. */
const MOST_LINES = 3;

/** Returns one tooltip line for each glossary term in the text. */
export function meaningsIn(glossary: Glossary, text: string): readonly string[] {
  return piecesOf(glossary, text)
    .flatMap(({ text: word, meaning }) => (meaning === null ? [] : (glossary.line?.(word, meaning) ?? meaning)))
    .slice(0, MOST_LINES);
}

/** Splits the text at the first occurrence of each glossary term. Terms that also occur in `beside` are skipped. */
export function piecesOf(glossary: Glossary, text: string, beside = ''): readonly Piece[] {
  const given = new Set(usesIn(glossary, beside).map(({ meaning }) => meaning));
  const pieces: Piece[] = [];
  let end = 0;
  for (const { word, start, meaning } of usesIn(glossary, text)) {
    if (given.has(meaning)) continue;
    given.add(meaning);
    pieces.push({ text: text.slice(end, start), meaning: null }, { text: word, meaning });
    end = start + word.length;
  }
  return [...pieces, { text: text.slice(end), meaning: null }];
}

const [OPENING, CLOSING] = [/[(“（《]*$/, /^[.,:;?!)”，。、：；？！）》]*/];

/**
 * Moves the punctuation around each term into its piece. A browser may break a line on either side of a button,
 * so the punctuation could otherwise end up alone at the edge of another line.
 */
export function withPunctuation(pieces: readonly Piece[]): readonly (Piece & { before: string; after: string })[] {
  return pieces.map(({ text, meaning }, index) => {
    const [previous, next] = [pieces[index - 1]?.text, pieces[index + 1]?.text];
    if (meaning !== null) return { text, meaning, before: OPENING.exec(previous!)![0], after: CLOSING.exec(next!)![0] };
    const rest = previous === undefined ? text : text.replace(CLOSING, '');
    return { text: next === undefined ? rest : rest.replace(OPENING, ''), meaning, before: '', after: '' };
  });
}
