/** The texts of the common claims. A language is one more file here; a missing key is a compile error. */
import type { CLAIMS, ClaimId } from '#app/claims/claims.ts';

export interface ClaimTexts<Run extends PropertyKey = string> {
  readonly claim: string;
  /** `title`: what its button says. `claims.test.ts` checks each statement of `shows` against the run. */
  readonly runs: { readonly [run in Run]: { readonly title: string; readonly shows: string } };
  /** What is true in general. */
  readonly holds: string;
}

export type ClaimStrings = { readonly [id in ClaimId]: ClaimTexts<keyof (typeof CLAIMS)[id]['runs']> };
