import type { ClaimId } from '#app/learn/claims/claims.ts';
import type { Scenario } from '#model/trace.ts';

export interface ShownClaim {
  readonly id: ClaimId;
  readonly run: string;
  /** The event at which the run was opened. */
  readonly seq: number;
}

/**
 * The runs that were opened from a card, keyed by scenario. This is a separate file so that the shell does not have to
 * load the myths.
 */
export const shownClaims = new WeakMap<Scenario, ShownClaim>();
