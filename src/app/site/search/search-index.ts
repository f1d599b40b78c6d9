/**
 * The index behind the site's search. MiniSearch scores each concept of a question with BM25. This class adds the scores
 * up so that matching the whole question matters more than matching one word often.
 *
 * `ui/root/search` fills the index from the registry, the course, the placement schemes, the routes, the commands and
 * the manual, so a new subject or page needs no entry. If a question finds the wrong result, add it to
 * `testdata/questions.txt` there. Then add a synonym to `strings/en-vocabulary.ts`, or name the best answer in
 * `strings/en-keywords.ts`. A new section of the manual needs a line in `strings/en-manual-index.ts`.
 */
import { sum } from '#base/numbers.ts';
import MiniSearch, { type Query } from 'minisearch';
import { Analyser, type Vocabulary } from './analyser.ts';
import type { Concept } from './segmenter.ts';
import { asTyped, hasSeveralWords } from './typed-text.ts';

export interface Searchable {
  readonly id: string;
  readonly title: string;
  /** Of several results with the same title and description, only the best is listed. */
  readonly description?: string;
  /** Other names that should find it. Each counts as much as a title. */
  readonly keywords: readonly string[];
  /** Topics and questions for which it has been picked as the best answer. */
  readonly answers: readonly string[];
  readonly text: string;
  /** Words that it shares with many others, such as its kind and its subject. */
  readonly context: string;
  /** The name of the subject that it belongs to. */
  readonly subject: string | null;
  /** Only for a subject itself: a question that contains one of these names is about this subject. */
  readonly names?: readonly string[];
  /** Whether people may add “protocol” or “algorithm” to its name. */
  readonly isTopic?: boolean;
  /** Multiplies its score. */
  readonly weight: number;
}

const FIELD_BOOSTS = { title: 3, keywords: 2, answers: 3, text: 1, context: 0.6 };
/** The value of a match by synonym or by prefix, where the word itself has the value 1. */
const SYNONYM_VALUE = 0.85;
const PREFIX_VALUE = 0.3;
/** Multiplies the score of an entry if the question names a different subject. */
const OTHER_SUBJECT = 0.55;
/** Multiplies the score once for each better result with the same title, so that no title fills the list. */
const REPEATED_TITLE = 0.8;
const TYPED_TITLE = 1.5;
/** Words that add nothing to the name of a topic. Other languages list theirs as synonyms of these. */
const GENERIC_WORDS = 'protocol algorithm';
/** An entry with at least this name bonus has a name that says the same as the whole question. */
const SAME_NAME = 1.85;
const FINAL_MARK = /[.…]$/;
/** Results below this share of the best score are left out. */
const CUTOFF = 0.12;
const MAX_CANDIDATES = 200;
const MAX_RESULTS = 30;
const MAX_QUERY_LENGTH = 200;

interface Scored<T> {
  readonly entry: T;
  readonly score: number;
}

/** A concept of the question, with its score for each entry. Rare concepts have a higher weight. */
interface Match {
  readonly concept: Concept;
  readonly weight: number;
  readonly scores: ReadonlyMap<string, number>;
}

export class SearchIndex<T extends Searchable> {
  private readonly analyser: Analyser;
  private readonly index: MiniSearch<T>;
  private readonly entries = new Map<string, T>();
  private readonly phrases = new Map<string, readonly Concept[]>();

  constructor(vocabulary: Vocabulary) {
    this.analyser = new Analyser(vocabulary);
    this.index = new MiniSearch<T>({
      fields: Object.keys(FIELD_BOOSTS),
      tokenize: (text) => this.analyser.terms(text),
      // MiniSearch's tree scans a node's children one by one, which is slow with thousands of Chinese characters.
      processTerm: (term) => encodeURI(term),
      searchOptions: { tokenize: (term) => [term], boost: FIELD_BOOSTS, bm25: { k: 1.2, b: 0.4, d: 0.5 } },
    });
  }

  /** Ignores an entry whose id is already in the index. */
  add(entry: T): void {
    if (this.entries.has(entry.id)) return;
    this.entries.set(entry.id, entry);
    this.index.add(entry);
    // How a Chinese phrase is divided depends on the indexed text.
    this.phrases.clear();
  }

  remove(id: string): void {
    const entry = this.entries.get(id);
    if (entry !== undefined) this.index.remove(entry);
    this.entries.delete(id);
  }

  /** Returns the best results first. `boost` multiplies the score of an entry, and 0 excludes it. */
  search(query: string, boost: (entry: T) => number = () => 1): readonly T[] {
    const concepts = this.analyser.parseQuery(query.slice(0, MAX_QUERY_LENGTH));
    const matches = concepts
      .map((concept, i) => this.match(concept, i === concepts.length - 1 && /[\p{L}\p{N}]$/u.test(query)))
      .filter(({ scores }) => scores.size > 0);
    const results = this.rank(query, matches, boost);
    const generic = this.conceptsOf(GENERIC_WORDS);
    const specific = matches.filter(({ concept }) => generic.every((word) => sameness(word, concept) === 0));
    if (specific.length === matches.length) return results;
    const aboutTopic = this.rank(query, specific, boost);
    const [topic] = aboutTopic;
    if (topic?.isTopic !== true) return results;
    // “Paxos algorithm” means Paxos, but “termination protocol” is a name in itself.
    const isSubject = topic.names !== undefined && this.subjectsNamedIn(concepts).has(topic.subject);
    return isSubject || this.nameBonus(results[0]!, matches) < SAME_NAME ? aboutTopic : results;
  }

  namesSubject(query: string): boolean {
    return this.subjectsNamedIn(this.analyser.parseQuery(query.slice(0, MAX_QUERY_LENGTH))).size > 0;
  }

  private rank(query: string, matches: readonly Match[], boost: (entry: T) => number): readonly T[] {
    const named = this.subjectsNamedIn(matches.map(({ concept }) => concept));
    const candidates = [...new Set(matches.flatMap(({ scores }) => [...scores.keys()]))].map((id) => {
      const entry = this.entries.get(id)!;
      const isOther = named.size > 0 && entry.subject !== null && !named.has(entry.subject);
      return { entry, score: relevance(id, matches) * entry.weight * boost(entry) * (isOther ? OTHER_SUBJECT : 1) };
    });
    // A title of several words that is typed exactly wins. A single word is more often a topic than a title.
    const typed = asTyped(query).replace(FINAL_MARK, '');
    const mayBeTitle = hasSeveralWords(typed);
    const isTyped = ({ title }: T): boolean => mayBeTitle && asTyped(title).replace(FINAL_MARK, '') === typed;
    const ranked = best(candidates, MAX_CANDIDATES).map(({ entry, score }) => ({
      entry,
      score: score * this.nameBonus(entry, matches) * (isTyped(entry) ? TYPED_TITLE : 1),
    }));
    const repeats = new Map<string, number>();
    const varied = withoutDuplicates(best(ranked, MAX_CANDIDATES)).map(({ entry, score }) => {
      const count = repeats.get(entry.title) ?? 0;
      repeats.set(entry.title, count + 1);
      return { entry, score: score * REPEATED_TITLE ** count };
    });
    const results = best(varied, MAX_RESULTS);
    return results.filter(({ score }) => score >= CUTOFF * results[0]!.score).map(({ entry }) => entry);
  }

  private match(concept: Concept, isUnfinished: boolean): Match {
    const scores = new Map<string, number>();
    const collect = (query: Query, value: number): void => {
      for (const { id, score } of this.index.search(query))
        scores.set(id as string, Math.max(scores.get(id as string) ?? 0, score * value));
    };
    const { stems, synonyms } = concept;
    // MiniSearch adds the scores of several terms and multiplies the sum by their number.
    collect({ queries: [...stems], combineWith: 'AND' }, (stems.length > 1 ? 0.6 : 1) / stems.length ** 2);
    for (const synonym of synonyms) collect(synonym, SYNONYM_VALUE);
    // A very rare word is often incidental, so its weight is limited. A word with synonyms is a term of the field.
    const weight = Math.log(1 + this.entries.size / (scores.size + 40)) * (synonyms.length > 0 ? 1.2 : 1);
    if (isUnfinished && stems.length === 1 && (scores.size === 0 || stems[0]!.length > 2))
      collect({ queries: [...stems], prefix: true }, PREFIX_VALUE);
    const highest = Math.max(...scores.values());
    for (const [id, score] of scores) scores.set(id, Math.sqrt(score / highest));
    return { concept, weight, scores };
  }

  private conceptsOf(phrase: string): readonly Concept[] {
    if (!this.phrases.has(phrase)) this.phrases.set(phrase, this.analyser.concepts(phrase));
    return this.phrases.get(phrase)!;
  }

  private subjectsNamedIn(concepts: readonly Concept[]): ReadonlySet<string | null> {
    const isNamed = (name: string): boolean => {
      const parts = this.conceptsOf(name);
      return parts.length > 0 && parts.every((part) => concepts.some((concept) => sameness(part, concept) > 0));
    };
    return new Set(
      [...this.entries.values()].filter(({ names }) => names?.some(isNamed)).map(({ subject }) => subject),
    );
  }

  /** Rewards an entry whose title, keyword or listed question says the same as the question, and little else. */
  private nameBonus({ title, keywords, answers, context }: T, matches: readonly Match[]): number {
    const total = sum(matches.map(({ weight }) => weight));
    const bestOf = (concept: Concept, others: readonly Concept[]): number =>
      Math.max(0, ...others.map((other) => sameness(concept, other)));
    const asked = matches.map(({ concept }) => concept);
    const inContext = asked.map((concept) => 0.8 * bestOf(concept, this.conceptsOf(context)));
    const similarity = (name: string): number => {
      // A single letter, such as the T in “Election timeout T”, is a symbol that people leave out.
      const parts = this.conceptsOf(name).filter(({ stems }) => !/^[a-z]$/.test(stems.join()));
      const ofName = sum(parts.map((part) => bestOf(part, asked))) / Math.max(1, parts.length);
      const ofQuestion = sum(
        matches.map(({ concept, weight }, i) => weight * Math.max(bestOf(concept, parts), inContext[i]!)),
      );
      return (ofName * ofQuestion) / total;
    };
    const bonuses = [
      similarity(title),
      ...keywords.map((name) => 0.9 * similarity(name)),
      ...answers.map((name) => similarity(name) + similarity(name) ** 4),
    ];
    return 1 + Math.max(...bonuses);
  }
}

function best<T>(scored: readonly Scored<T>[], count: number): readonly Scored<T>[] {
  return scored
    .filter(({ score }) => score > 0)
    .toSorted((a, b) => b.score - a.score)
    .slice(0, count);
}

function withoutDuplicates<T extends Searchable>(scored: readonly Scored<T>[]): readonly Scored<T>[] {
  const labels = scored.map(({ entry }) => `${entry.title}\n${entry.description || entry.id}`);
  return scored.filter((_, index) => labels.indexOf(labels[index]!) === index);
}

/** The weighted sum of an entry's scores, reduced by the share of the question that it does not match. */
function relevance(id: string, matches: readonly Match[]): number {
  const found = matches.filter(({ scores }) => scores.has(id));
  const coverage = sum(found.map(({ weight }) => weight)) / sum(matches.map(({ weight }) => weight));
  return coverage * sum(found.map(({ weight, scores }) => weight * scores.get(id)!));
}

function sameness(a: Concept, b: Concept): number {
  if (a.stems.length === b.stems.length && a.stems.every((stem, i) => stem === b.stems[i])) return 1;
  return a.synonyms.some((synonym) => b.synonyms.includes(synonym)) ? SYNONYM_VALUE : 0;
}
