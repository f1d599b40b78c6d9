/** Finds the end of a link in text, where a space or a line break may either wrap the link or end it. */
import { isScreen, LINK_PARTS } from './link-parts.ts';

/** What surrounds a link. In a `list`, the word after it is likely to be a student's name or number. */
export type Surroundings = 'nothing' | 'prose' | 'list';

/** A word, after at most one line break and any quotation marks of a reply. A tag that begins a value is part of it. */
const WORD = /([ \u00a0]*\n?[> \u00a0]*)((?:[=/]<\w+>|[^\s>])+)/y;
/** Closing marks and Chinese text follow a link without a space. */
const END = /(?<![/=#])[<"`|\]\u2013-\u2026\u3000-\u303f\uff00-\uffef]|(?<=[\w.-])\p{sc=Han}|(?<!\([^()]{0,200})\)/u;
const OTHER_LINK = /#|%23|:\/\/|^(?:s|exercise|challenge|lesson)=/;
const UNFINISHED_NAME = /(?:^#|&[a-zA-Z]{0,10})$/;
/** No link has more lines than this. */
const MAX_PIECES = 2_000;

interface Piece {
  readonly gap: string;
  readonly text: string;
  /** The index in the whole text at which the piece ends. */
  readonly end: number;
}

/** Joins the pieces of the link that begins at `start`. The result may still end with punctuation. */
export function joinLink(text: string, start: number, around: Surroundings): { link: string; end: number } {
  const pieces = splitPieces(text, start);
  // Everything up to the name of the last parameter is certainly part of the link. A line break may have split an `&amp;`.
  const names = [
    ...pieces
      .map((piece) => piece.text)
      .join('')
      .matchAll(/[#?&](?:amp;)*(\w+)=/g),
  ];
  const last = names.findLast(([, name]) => LINK_PARTS.has(name!));
  const certain = last === undefined ? 2 : last.index + last[0].length + 1;
  let [link, end] = ['', start];
  for (const [index, piece] of pieces.entries()) {
    if (index > 0 && link.length >= certain) {
      if (index === 1 && piece.gap.startsWith('>')) break;
      const endsLine = /^[^\w\n]*(?:\n|$)/.test(text.slice(piece.end, piece.end + 20));
      const followsFullLine =
        index > 1 &&
        piece.gap === pieces[index - 1]!.gap &&
        pieces[index - 1]!.text.length >= pieces[index - 2]!.text.length;
      if (!continues(link, piece.text, { around, endsLine, followsFullLine })) break;
    }
    link += piece.text;
    ({ end } = piece);
  }
  return { link, end };
}

/** The words from `start` up to an empty line, a closing mark or another link. */
function splitPieces(text: string, start: number): readonly Piece[] {
  const pieces: Piece[] = [];
  WORD.lastIndex = start;
  for (let match = WORD.exec(text); match !== null && pieces.length < MAX_PIECES; match = WORD.exec(text)) {
    const [, gap = '', word = ''] = match;
    // Saved links end with a key, which may contain a bracket.
    const stop = /&key=[\w.!~*'()%-]*$/.test(word) ? -1 : word.search(END);
    // A stray character before further parameters is damage, which the reader of that part must get to see.
    const own = stop < 0 || /^[^#]*&\w+=/.test(word.slice(stop)) ? word : word.slice(0, stop);
    const before = pieces.at(-1)?.text;
    if (before !== undefined && OTHER_LINK.test(own) && (own.includes('#') || !UNFINISHED_NAME.test(before))) break;
    pieces.push({ gap, text: own, end: match.index + gap.length + own.length });
    if (own !== word) break;
  }
  return pieces;
}

/** The name and value of the last parameter. Both are empty if there is none. */
export function lastPartOf(link: string): readonly [name: string, value: string] {
  const [, name = '', value = ''] = /(?:^(?:amp;)*|[#?])(\w+)=(.*)/.exec(link.slice(link.lastIndexOf('&') + 1)) ?? [];
  return [name, value];
}

interface Layout {
  readonly around: Surroundings;
  readonly endsLine: boolean;
  /** The link has been wrapped before, and its previous piece filled a line. */
  readonly followsFullLine: boolean;
}

/** Whether `piece` is the rest of the link's last value or path. */
function continues(link: string, piece: string, { around, endsLine, followsFullLine }: Layout): boolean {
  if (/^[^&]*&\w+=/.test(piece) || link.endsWith('&')) return around !== 'list';
  const word = /^([\w.%/=+,-]*[\w-])[.,;:!?*~']*$/.exec(piece)?.[1];
  if (word === undefined) return false;
  const [name, value] = lastPartOf(link);
  const kind = LINK_PARTS.get(name);
  const isLikely = followsFullLine || (endsLine && around === 'nothing');
  if (kind instanceof RegExp) return kind.test(value + word) && (isLikely || (endsLine && around === 'prose'));
  if (kind === 'packed')
    return /^[\w.-]+$/.test(word) && (word.length >= 20 || (isLikely && !/^[A-Z]?[a-z]{4,}$/.test(word)));
  if (kind === 'screen' && !value.includes('picture-'))
    return (
      isScreen(value + word, (node) => /^[a-z]\d{1,2}$/.test(node)) &&
      (isLikely || !/^\d+$/.test(word) || /\D$/.test(value))
    );
  if (/^[-./=,]\w|%[\dA-F]{2}/.test(word) || /[-%]$/.test(link)) return true;
  if (!/^[a-z\d]/.test(word) || (/\d$|[.,;:!]$/.test(link) && /^[a-z]+$/.test(word))) return false;
  return isLikely || (around !== 'list' && /\w[-/=]\w/.test(word));
}
