/** The result of reading a configuration file, and helpers that both parsers use. */
import type { Pool } from '#balancing/pool.ts';
import { localize, type Phrase } from '#balancing/strings/strings.ts';
import { nearestName } from '#base/nearest-name.ts';
import { TextError, type Sentence } from '#model/sentence.ts';

/** A remark about one directive or server parameter. Lines count from 1. */
export interface Notice {
  readonly line: number;
  readonly directive: string;
  readonly reason: Sentence;
  /** For a default that depends on the product's version: the lab's setting that chooses it. */
  readonly setting?: string;
}

export interface ParsedPool {
  /** Unique within the file. */
  readonly name: string;
  readonly line: number;
  /** The algorithm in the product's own words, such as 'least_conn'. */
  readonly method: string;
  readonly pool: Pool;
  /** The directives that affect this pool's balancing but that the lab does not apply, or applies only roughly. */
  notModelled(): readonly Notice[];
  /** Lines that the real program accepts but that may not do what their author meant. */
  readonly warnings: readonly Notice[];
}

/** A mistake in a file. `line` is null if it concerns the whole file. */
export class ConfigError extends TextError {
  readonly line: number | null;
  /** The explanation without the line number. */
  readonly reason: Sentence;

  constructor(line: number | null, phrase: Phrase) {
    super(localize(line === null ? phrase : (s, names) => s.atLine(line, phrase(s, names))));
    this.line = line;
    this.reason = localize(phrase);
  }
}

export function refuse(line: number | null, phrase: Phrase): never {
  throw new ConfigError(line, phrase);
}

export function notice(line: number, directive: string, phrase: Phrase, setting?: string): Notice {
  return { line, directive, reason: localize(phrase), ...(setting !== undefined && { setting }) };
}

/** Sorts by line and removes repetitions. */
export function inFileOrder(notices: Iterable<Notice>): Notice[] {
  const distinct = new Map([...notices].map((one) => [`${one.line} ${one.directive} ${one.setting}`, one]));
  return [...distinct.values()].toSorted((a, b) => a.line - b.line);
}

/** Like `nearestName`, but it does not spend time on words that are too long to be a name. */
export function suggestion(word: string, known: Iterable<string>): string | null {
  return word.length > 60
    ? null
    : nearestName(
        word,
        [...known].filter((name) => name.length <= 80),
      );
}

export const wordsOf = (text: string): string[] => text.trim().split(/\s+/);

/** Inverts a table of space-separated words, so that a word can be looked up. */
export function indexWords<K extends string>(table: { readonly [key in K]: string }): ReadonlyMap<string, K> {
  return new Map((Object.keys(table) as K[]).flatMap((key) => wordsOf(table[key]).map((word) => [word, key] as const)));
}

/** The name of a pool that a fragment has no header for. */
export const UNNAMED_POOL = 'default';
