/** Turns text into search terms: the stems of its words, and one more term for each synonym that it contains. */
import SearchableMap from 'minisearch/SearchableMap';
import { stemmer } from 'stemmer';
import { isHan, pairAt, Segmenter, type Concept } from './segmenter.ts';

export interface Vocabulary {
  /** Words that the search ignores, separated by spaces. */
  readonly stopWords: string;
  /** Each line lists words and phrases that mean the same, separated by commas. Lines that start alike are merged. */
  readonly synonyms: readonly string[];
}

/** Lower case and without accents. Chinese is split into characters, which `Segmenter` joins into words. */
function splitWords(text: string): readonly string[] {
  const plain = text
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/\p{M}|['’]s\b|['’]/gu, '');
  return plain.match(/\p{Script=Han}|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu) ?? [];
}

/** The stemmer knows only American spelling, and would make a setting the same as a set. */
function stemOf(word: string): string {
  return /^settings?$/.test(word) ? 'setting' : stemmer(word.replace(/(?<=\w{4})is(?=e|ing|a[bt])/, 'iz'));
}

export class Analyser {
  private readonly stopWords: ReadonlySet<string>;
  private readonly segmenter: Segmenter;
  /** The phrases of the table by their first stem, longest first. */
  private readonly phrases = new Map<string, { stems: readonly string[]; synonyms: string[] }[]>();
  private readonly stems = new Map<string, string>();
  /** How often each word occurs in the indexed text. Misspelt words are corrected to these. */
  private readonly counts = new Map<string, number>();
  private readonly dictionary = new SearchableMap<true>();
  private readonly knownStems = new Set<string>();

  constructor({ stopWords, synonyms }: Vocabulary) {
    const ignored = stopWords.split(/\s+/);
    this.stopWords = new Set(ignored.filter((word) => !isHan(word)).flatMap(splitWords));
    this.segmenter = new Segmenter(ignored.filter(isHan));
    for (const phrases of synonyms.map((line) => line.split(',')))
      for (const phrase of phrases) this.addPhrase(this.learn(this.words(phrase)), `~${phrases[0]!}~`);
  }

  /** The terms under which a text is indexed. */
  terms(text: string): string[] {
    return this.termsOfStems(this.learn(this.words(text)));
  }

  concepts(text: string): readonly Concept[] {
    return this.group(this.words(text).map((word) => this.stem(word)));
  }

  /** Like `concepts`, but first completes or corrects the words that occur nowhere. */
  parseQuery(query: string): readonly Concept[] {
    return this.group(this.words(query).map((word) => this.stem(this.correct(word))));
  }

  /** A text that has only stop words keeps them. */
  private words(text: string): readonly string[] {
    const all = splitWords(text);
    const kept = all.filter((word) => !this.stopWords.has(word));
    return kept.length > 0 ? kept : all;
  }

  private stem(word: string): string {
    let stem = this.stems.get(word);
    if (stem === undefined) this.stems.set(word, (stem = stemOf(word)));
    return stem;
  }

  /** Adds the words to the dictionary and returns their stems. */
  private learn(words: readonly string[]): readonly string[] {
    return words.map((word) => {
      const [count, stem] = [this.counts.get(word) ?? 0, this.stem(word)];
      this.counts.set(word, count + 1);
      if (count === 0) {
        this.dictionary.set(word, true);
        this.knownStems.add(stem);
      }
      return stem;
    });
  }

  private addPhrase(stems: readonly string[], term: string): void {
    if (stems.length === 0) return;
    const phrases = this.phrases.get(stems[0]!) ?? [];
    const known = phrases.find((phrase) => phrase.stems.join() === stems.join());
    if (known === undefined) phrases.push({ stems, synonyms: [term] });
    else if (!known.synonyms.includes(term)) known.synonyms.push(term);
    this.phrases.set(
      stems[0]!,
      phrases.toSorted((a, b) => b.stems.length - a.stems.length),
    );
  }

  private phrasesAt(stems: readonly string[], start: number): readonly Concept[] {
    return (
      this.phrases.get(stems[start]!)?.filter((phrase) => phrase.stems.every((stem, i) => stems[start + i] === stem)) ??
      []
    );
  }

  private termsOfStems(stems: readonly string[]): string[] {
    return stems.flatMap((stem, i) => {
      const terms = [stem, ...this.phrasesAt(stems, i).flatMap(({ synonyms }) => synonyms)];
      const pair = pairAt(stems, i);
      if (pair === null) return terms;
      this.segmenter.learn(pair);
      return [...terms, pair];
    });
  }

  private group(stems: readonly string[]): readonly Concept[] {
    return this.segmenter.split(stems, (start) => this.phrasesAt(stems, start));
  }

  /** Never changes a Chinese character, because it is a word of length 1. */
  private correct(word: string): string {
    const stem = this.stem(word);
    // A very short stem can be known by accident: “raed” has the stem “ra”.
    if (word.length < 3 || this.counts.has(word) || (stem.length > 2 && this.knownStems.has(stem))) return word;
    const mostCommon = (words: Iterable<string>): string | undefined =>
      [...words].toSorted((a, b) => this.counts.get(b)! - this.counts.get(a)!)[0];
    const completed = mostCommon(this.dictionary.atPrefix(word).keys());
    if (completed !== undefined || word.length < 4 || /\d/.test(word)) return completed ?? word;
    const letters = (text: string): string => text.split('').toSorted().join('');
    const similar = [...this.dictionary.fuzzyGet(word, 2)].filter(([other]) => other[0] === word[0]);
    // Two swapped letters are one typing error, although their edit distance is 2.
    const close = similar.filter(([other, [, distance]]) => distance === 1 || letters(other) === letters(word));
    return mostCommon((close.length > 0 || word.length < 8 ? close : similar).map(([other]) => other)) ?? word;
  }
}
