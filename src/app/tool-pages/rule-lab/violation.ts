/** A short run that violates a property because one rule is off. *Watch it fail* opens it if the rule has no scenario. */
import type { RuleId } from '#model/protocol.ts';

export interface KnownViolation {
  readonly protocol: string;
  readonly rule: RuleId;
  /** The violated property, or `linearizability`. */
  readonly property: string;
  /** The link's fragment, as written by `consensus-lab shrink` and the page. The run ends at the violation. */
  readonly fragment: string;
  /** The number of events up to the violation. */
  readonly events: number;
  /** The number of plan and script lines, which are the choices that the default scheduler would not have made. */
  readonly choices: number;
  /**
   * How the run was found. `search`: by model checking, so no shorter run exists within its bounds. `fuzz`: by a random
   * test. `lesson`: from one of the protocol's scenarios or a variation of it. `plan`: written manually and then shrunk.
   */
  readonly found: 'search' | 'fuzz' | 'lesson' | 'plan';
  /** How many seconds it took to find on two cores, excluding shrinking. */
  readonly seconds: number;
  /** The seed with which the fuzzer finds it again. */
  readonly seed: number | null;
}
