import type { ChallengeId } from '#app/exercises/challenges.ts';
import type { StartChange } from '#app/exercises/start-change.ts';
import type { Obstacle } from '#checks/goals/obstacles.ts';
import type { Millis } from '#model/protocol.ts';

/** Clauses, like the errors of goals beside which they stand. */
export interface FormStrings {
  readonly nothing: string;
  readonly noQuestion: string;
  readonly fewOptions: string;
  readonly sameOptions: string;
  readonly halfOption: string;
  readonly noneRight: string;
  readonly severalRight: (options: readonly string[]) => string;
  readonly right: (option: string) => string;
  readonly otherwise: string;
  readonly comes: (at: Millis) => string;
  readonly doesNotCome: (until: Millis) => string;
  readonly trueAtStart: string;
  readonly solvesItself: (at: Millis) => string;
  readonly unsolved: string;
  readonly solved: (at: Millis, actions: number) => string;
}

export interface ExerciseStrings {
  readonly notOpened: string;
  readonly noChallenge: (typed: string, meant: string | null, known: readonly string[]) => string;
  readonly form: FormStrings;
  readonly changes: { readonly [change in StartChange]: string };
  readonly obstacles: { readonly [obstacle in Obstacle]: string };
  /** `why`: shown once it is solved. */
  readonly challenges: { readonly [id in ChallengeId]: Readonly<Record<'title' | 'task' | 'hint' | 'why', string>> };
}
