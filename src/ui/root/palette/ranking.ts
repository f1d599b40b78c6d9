/**
 * Finds things by what people type: words in any order, begun or misspelt, and the names that others have for the same
 * thing. All words must be found; where nothing has them all, those that have most.
 */
import type { PaletteStrings } from './strings/en.ts';
import type { Synonym } from './strings/en-synonyms.ts';

export interface Findable {
  /** What it is called: a word here counts most. */
  readonly title: string;
  /** What else it is called: its name for programs, the kind of thing it is. */
  readonly names: string;
  readonly text: string;
  /** Goes before others that fit as well. */
  readonly weight: number;
}

/** A thing by the places of its words in the vocabulary. */
interface Indexed<T> {
  readonly thing: T;
  readonly title: readonly number[];
  readonly names: readonly number[];
  readonly text: readonly number[];
}

/** A synonym as words that say something. */
type Phrases = { readonly [side in keyof Synonym]: readonly (readonly string[])[] };

/** One way to understand what was typed; `trust`: 1 for the words as they are. */
interface Reading {
  readonly words: readonly string[];
  readonly trust: number;
}

/** How alike a typed word is to each word of the vocabulary. */
type Likenesses = readonly number[];

const WORTH = { title: 10, names: 6, text: 3 } as const;
/** The words stand side by side in the title, in the order in which they were typed. */
const IN_ORDER = 3;
/** The title says nothing else. */
const WHOLE = 2;
/** What a synonym is worth beside the word itself, and how much less the next one. */
const SYNONYM = [0.78, 0.04] as const;

export class Finder<T extends Findable> {
  private readonly things: readonly Indexed<T>[];
  private readonly vocabulary = new Map<string, number>();
  private readonly fillers: ReadonlySet<string>;
  private readonly synonyms: readonly Phrases[];
  private readonly known = new Map<string, Likenesses>();

  constructor(things: readonly T[], { fillers, synonyms }: Pick<PaletteStrings, 'fillers' | 'synonyms'>) {
    this.fillers = new Set(fillers);
    this.synonyms = synonyms.map(({ said, means }) => ({
      said: said.map((phrase) => this.telling(phrase)),
      means: means.map((phrase) => this.telling(phrase)),
    }));
    const indexed = (text: string) => this.telling(text).map((word) => this.placeInVocabulary(word));
    this.things = things.map((thing) => ({
      thing,
      title: indexed(thing.title),
      names: indexed(thing.names),
      text: indexed(thing.text),
    }));
  }

  /** The best first. */
  find(typed: string): readonly T[] {
    const readings = this.readingsOf(this.telling(typed)).map(({ words, trust }) => ({
      strings: words.map((word) => this.likenessesOf(word)),
      trust,
    }));
    for (let missing = 0; missing <= readings[0]!.strings.length / 2; missing += 1) {
      const found = this.things
        .map((one) => ({
          thing: one.thing,
          score: Math.max(...readings.map(({ strings, trust }) => trust * scoreOf(one, strings, missing))),
        }))
        .filter(({ score }) => score > 0)
        .map(({ thing, score }) => ({ thing, score: score + thing.weight }));
      if (found.length > 0) return found.sort((a, b) => b.score - a.score).map(({ thing }) => thing);
    }
    return [];
  }

  private placeInVocabulary(word: string): number {
    const place = this.vocabulary.get(word) ?? this.vocabulary.size;
    this.vocabulary.set(word, place);
    return place;
  }

  private likenessesOf(typed: string): Likenesses {
    const likenesses = this.known.get(typed) ?? Array.from(this.vocabulary.keys(), (word) => likeness(typed, word));
    this.known.set(typed, likenesses);
    return likenesses;
  }

  /** The words that say something; all, if none does. */
  private telling(text: string): readonly string[] {
    const words = wordsOf(text);
    const telling = words.filter((word) => !this.fillers.has(word));
    return telling.length > 0 ? telling : words;
  }

  private readingsOf(words: readonly string[]): readonly Reading[] {
    const others = this.synonyms.flatMap(({ said, means }) => {
      for (const phrase of said) {
        const at = placeOf(phrase, words);
        if (at >= 0)
          return means.map((meant, index) => ({
            words: words.toSpliced(at, phrase.length, ...meant),
            trust: SYNONYM[0] - SYNONYM[1] * index,
          }));
      }
      return [];
    });
    return [{ words, trust: 1 }, ...others];
  }
}

/** In small letters, without accents. Of scripts that do not part words each sign is one. */
function wordsOf(text: string): readonly string[] {
  const plain = text.normalize('NFKD').replaceAll(/\p{M}/gu, '').toLowerCase();
  return plain.match(/\p{Script=Han}|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu) ?? [];
}

/** Where the phrase begins among the words, of which the last may still be typed; -1: nowhere. */
function placeOf(phrase: readonly string[], words: readonly string[]): number {
  return words.findIndex((_, at) =>
    phrase.every((part, index) => {
      const word = words[at + index];
      return word !== undefined && (word === part || (word.length > 3 && likeness(word, part) >= 0.8));
    }),
  );
}

/** 0: it does not fit. Of the words so many may be `missing`. */
function scoreOf({ title, names, text }: Indexed<Findable>, strings: readonly Likenesses[], missing: number): number {
  let [sum, absent, neighbours, last] = [0, 0, 0, -2];
  const inTitle = new Set<number>();
  for (const word of strings) {
    const at = likest(word, title);
    const like = at < 0 ? 0 : word[title[at]!]!;
    const worth = Math.max(WORTH.title * like, WORTH.names * most(word, names), WORTH.text * most(word, text));
    if (worth === 0 && (absent += 1) > missing) return 0;
    sum += worth;
    if (at < 0) continue;
    inTitle.add(at);
    if (at === last + 1) neighbours += 1;
    last = at;
  }
  if (sum === 0) return 0;
  const order = strings.length > 1 ? neighbours / (strings.length - 1) : 0;
  return sum / strings.length + IN_ORDER * order + WHOLE * (inTitle.size / Math.max(1, title.length));
}

/** Where in a text the word is most alike; -1: nowhere. */
function likest(word: Likenesses, text: readonly number[]): number {
  const highest = most(word, text);
  return highest === 0 ? -1 : text.findIndex((place) => word[place] === highest);
}

function most(word: Likenesses, text: readonly number[]): number {
  let highest = 0;
  for (const place of text) highest = Math.max(highest, word[place]!);
  return highest;
}

/** From 0 to 1: the same word, its beginning, another form of it, or one slip of the keys away. */
function likeness(typed: string, word: string): number {
  if (typed === word) return 1;
  if (word.startsWith(typed)) return 0.9;
  const [shorter, longer] = typed.length < word.length ? [typed, word] : [word, typed];
  if (shorter.length < 4 || longer.length - shorter.length > 3) return 0;
  if (longer.startsWith(shorter)) return 0.85;
  let same = 0;
  while (shorter[same] === longer[same]) same += 1;
  if (same >= 5 && same >= 0.65 * longer.length) return 0.7;
  return typed.length >= 5 && isSlip(shorter, longer, same) ? 0.5 : 0;
}

/** One letter too many, too few, another one, or two in the wrong order; up to `same` both are alike. */
function isSlip(shorter: string, longer: string, same: number): boolean {
  const rest = longer.slice(same + 1);
  if (longer.length > shorter.length) return rest === shorter.slice(same);
  return (
    rest === shorter.slice(same + 1) ||
    (longer[same] === shorter[same + 1] &&
      longer[same + 1] === shorter[same] &&
      longer.slice(same + 2) === shorter.slice(same + 2))
  );
}
