/** The words of the search over everything, and those that people use for what the lab calls otherwise. */

/** Kinds of things that are found, as their label says it. */
export type FoundKind = 'protocol' | 'scenario' | 'rule' | 'law' | 'setting' | 'lesson' | 'challenge' | 'claim';

export interface Synonym {
  /** What people type. */
  readonly said: readonly string[];
  /** How the texts of the lab put it, what is most likely meant first. */
  readonly means: readonly string[];
}

export interface PaletteStrings {
  readonly title: string;
  readonly placeholder: string;
  readonly empty: string;
  /** Other protocols are still being loaded. */
  readonly coming: string;
  readonly failed: string;
  readonly again: string;
  readonly kinds: { readonly [kind in FoundKind]: string };
  /** A typed line of a plan, to be carried out now or at a time (ms). */
  readonly now: (line: string) => string;
  readonly at: (time: number, line: string) => string;
  /** Words of a question that say nothing about what is sought. */
  readonly fillers: readonly string[];
  readonly synonyms: readonly Synonym[];
}
