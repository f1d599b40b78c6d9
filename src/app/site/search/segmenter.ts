/**
 * Finds the words in a question. Chinese has no spaces, so each character arrives as a stem of its own, and the segmenter
 * picks the reading that is best covered by the vocabulary and by pairs of characters that occur in the indexed text.
 * The index holds every character and every pair, so a text is found however the question was divided.
 *
 * `Intl.Segmenter` is not used, because its dictionary differs between browsers and lacks the terms of the field.
 */

/** A word, or a phrase from the table of synonyms. */
export interface Concept {
  readonly stems: readonly string[];
  /** The terms that it shares with its synonyms. */
  readonly synonyms: readonly string[];
}

/** One way to read the stems at a position. A `stray` is a character that is part of no known word. */
interface Piece extends Concept {
  readonly kind: 'word' | 'stop' | 'stray';
  readonly score: number;
}

/** A word of the vocabulary scores the square of its length, so a pair beats one known character but not two. */
const PAIR_SCORE = 1.5;
/** Decides between overlapping pairs, in favour of the more common one. */
const FREQUENCY_SCORE = 0.02;

const HAN = /^\p{Script=Han}/u;

export const isHan = (stem: string | undefined): boolean => stem !== undefined && HAN.test(stem);

/** The Chinese character at this position together with the next one, or null if either is something else. */
export function pairAt(stems: readonly string[], start: number): string | null {
  return isHan(stems[start]) && isHan(stems[start + 1]) ? stems[start]! + stems[start + 1]! : null;
}

/** Replaces each run of Chinese characters with its overlapping pairs. */
function paired(stems: readonly string[]): readonly string[] {
  return stems.flatMap((stem, i) => pairAt(stems, i) ?? (pairAt(stems, i - 1) === null ? stem : []));
}

export class Segmenter {
  private readonly stopWords: ReadonlySet<string>;
  private readonly longestStopWord: number;
  private readonly pairCounts = new Map<string, number>();

  /** `stopWords` are the Chinese ones. The others are removed before stemming. */
  constructor(stopWords: readonly string[]) {
    this.stopWords = new Set(stopWords);
    this.longestStopWord = Math.max(0, ...stopWords.map(({ length }) => length));
  }

  learn(pair: string): void {
    this.pairCounts.set(pair, (this.pairCounts.get(pair) ?? 0) + 1);
  }

  /** `phrasesAt` returns the phrases of the vocabulary that start at a position, longest first. */
  split(stems: readonly string[], phrasesAt: (start: number) => readonly Concept[]): readonly Concept[] {
    /** The best reading of the stems from each position to the end. */
    const readings: { readonly score: number; readonly pieces: readonly Piece[] }[] = [];
    readings[stems.length] = { score: 0, pieces: [] };
    for (let start = stems.length - 1; start >= 0; start--)
      readings[start] = this.piecesAt(stems, start, phrasesAt(start))
        .map((piece) => {
          const rest = readings[start + piece.stems.length]!;
          return { score: piece.score + rest.score, pieces: [piece, ...rest.pieces] };
        })
        .reduce((best, reading) => (reading.score > best.score ? reading : best));
    return meaningful(readings[0]!.pieces).map((piece) => ({ stems: paired(piece.stems), synonyms: piece.synonyms }));
  }

  private piecesAt(stems: readonly string[], start: number, phrases: readonly Concept[]): readonly Piece[] {
    const piece = (kind: Piece['kind'], length: number, score: number): Piece => ({
      kind,
      score,
      stems: stems.slice(start, start + length),
      synonyms: [],
    });
    const words = phrases.map((phrase): Piece => ({ ...phrase, kind: 'word', score: phrase.stems.length ** 2 }));
    if (!isHan(stems[start])) return [words[0] ?? piece('word', 1, 1)];
    const stops = Array.from({ length: Math.min(this.longestStopWord, stems.length - start) }, (_, i) =>
      piece('stop', i + 1, (i + 1) ** 2),
    ).filter((stop) => this.stopWords.has(stop.stems.join('')));
    const count = this.pairCounts.get(pairAt(stems, start) ?? '');
    const pairs = count === undefined ? [] : [piece('word', 2, PAIR_SCORE + FREQUENCY_SCORE * Math.log(count))];
    return [...words, ...stops, ...pairs, piece('stray', 1, 0)];
  }
}

/**
 * A stray character occurs in many unrelated words, so it counts only if it is all that was asked for. Stop words count
 * only in a text that has nothing else.
 */
function meaningful(pieces: readonly Piece[]): readonly Piece[] {
  const words = pieces.filter(({ kind }) => kind === 'word');
  const strays = pieces.filter(({ kind }) => kind === 'stray');
  if (words.length > 0 || strays.length > 1) return words;
  return strays.length === 1 ? strays : pieces;
}
