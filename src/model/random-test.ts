/** Runs with random faults, generated from a seed. */
import type { Millis, RuleId } from './protocol.ts';
import type { Scenario } from './trace.ts';

/** A run under random faults, made by a seed: all of it, so that the seed and the rules that are off are enough to have it again. */
export interface RandomTest {
  readonly scenario: Scenario;
  /** Where it ends, virtual ms. */
  readonly until: Millis;
  /** One step of a server in so many is torn and its node goes down; 0: none. */
  readonly tears: number;
  /** Up to this virtual time no step is torn; without it, from the beginning. */
  readonly tearsFrom?: Millis;
  /** From this virtual time on no step is torn; without it, to the end. */
  readonly tearsUntil?: Millis;
}

/** A random test by its seed. The plugin survives each with all rules on: its properties and its promise to clients hold. */
export type RandomTests = (seed: number, off: readonly RuleId[]) => RandomTest;
