/** A line of a plan, and what can be said about it. */
import type { Choice } from '#model/choice.ts';
import type { Millis } from '#model/protocol.ts';
import type { Sentence } from '#model/sentence.ts';

export interface Line {
  readonly at: Millis;
  readonly choice: Choice;
  readonly typed: string;
}

export interface LineWarning {
  readonly text: Sentence;
  readonly instead: readonly Choice[];
  /** The line waits behind another request of its client. */
  readonly isQueued?: true;
}

/** The lines that earlier warnings have suggested. */
export interface Advice {
  readonly all: readonly Choice[];
  /** Those since the cuts last changed, whose clients are still with their servers. */
  readonly sinceCut: readonly Choice[];
}

export const cutsLinks = ({ type }: Choice): boolean => type === 'cut' || type === 'partition';

export const changesCuts = (choice: Choice): boolean => cutsLinks(choice) || choice.type === 'mend';
