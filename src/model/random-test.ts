/** Runs with random faults, generated from a seed. */
import type { Audit } from './audit.ts';
import type { DeepTests } from './deep-tests.ts';
import type { Millis, RuleId } from './protocol.ts';
import type { Scenario } from './trace.ts';

/** A run with random faults. The seed and the disabled rules are enough to reproduce it. */
export interface RandomTest {
  readonly scenario: Scenario;
  /** The virtual time at which it ends. */
  readonly until: Millis;
  /** While a request is pending, the run continues past `until`, up to this time. */
  readonly waitsUntil?: Millis;
  /** One in this many server steps is interrupted by a crash. 0 means none. */
  readonly tears: number;
  /** Steps are interrupted only after this virtual time. */
  readonly tearsFrom?: Millis;
  /** Steps are interrupted only before this virtual time. */
  readonly tearsUntil?: Millis;
  /** Set if the plan meets the protocol's assumptions only as it stands, so that no fault or repair may be added. */
  readonly isExact?: true;
}

/**
 * Generates the random test for a seed. With all rules on, every property and the clients' guarantee must hold in each
 * one.
 */
export interface RandomTests {
  (seed: number, off: readonly RuleId[]): RandomTest;
  /** Returns tests that are built around these settings, for a plugin whose nodes follow from its settings. */
  readonly withSettings?: (settings: Scenario['config']) => RandomTests;
  /** Starts new servers during a test, if the protocol allows that. */
  withNewServers?: (test: RandomTest, seed: number) => RandomTest;
  /** What clients check at the end of each test. Users' own protocols have none. */
  audit?: Audit;
  /** Without it, `fuzz --deep` refuses the protocol. */
  deep?: DeepTests;
}
