/** What a subject declares for `fuzz --deep`. Its random tests supply the clusters, the settings and the other commands. */
import type { Rng } from '#base/rng.ts';
import type { Millis } from './protocol.ts';
import type { Scenario } from './trace.ts';

/**
 * `crash` includes power failures, and `torn-step` is a crash within a step. `network` loses and delays messages, and
 * `late-message` delivers any datagram at any later time, even if it has already arrived.
 */
export const DEEP_FAULTS = ['crash', 'torn-step', 'client-crash', 'pause', 'network', 'late-message'] as const;
/** `disk-loss` restarts a server with an empty disk. It is not among the usual faults, because it ends most guarantees. */
export type DeepFault = (typeof DEEP_FAULTS)[number] | 'disk-loss';

export interface DeepTests {
  /** The faults under which this cluster keeps its guarantees, or its checkers know that it need not. */
  readonly faults: (cluster: Scenario) => readonly DeepFault[];
  /** The kinds of timers that may fire early. */
  readonly earlyTimers?: readonly string[] | ((cluster: Scenario) => readonly string[]);
  /** Set if the audit must not begin during a failover. The faults are then repaired this long before it. */
  readonly calmBeforeAudit?: Millis;
  /** Draws an administrator's command, followed by the one that undoes it, if there is one. */
  readonly administration?: (rng: Rng, cluster: Scenario) => readonly string[];
}

export function allFaults(): readonly DeepFault[] {
  return DEEP_FAULTS;
}
