/** Texts that carry what code needs to know about them, so that rewording or translating one cannot change a decision. */
import { withFullStop } from '#base/prose.ts';

export interface Explained {
  readonly text: string;
  /** The end of `text` that gives the cause or the circumstances, with its punctuation: ', because n1 crashed.' */
  readonly cause?: string;
}

/** If the cause is not known, the sentence ends after the outcome. */
export function withCause(outcome: string, cause: string | null): Explained {
  return cause === null ? { text: withFullStop(outcome) } : { text: outcome + cause, cause };
}

export interface Identified {
  readonly id: string;
  readonly text: string;
}

/** Gives each text of a string table its key as an id. */
export function identify<Id extends string>(texts: Readonly<Record<Id, string>>): Record<Id, Identified> {
  const entries = Object.entries<string>(texts).map(([id, text]) => [id, { id, text }]);
  return Object.fromEntries(entries) as Record<Id, Identified>;
}
