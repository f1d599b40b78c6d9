/**
 * What counts as a healthy network.
 *
 * A network counts as bad from its first random loss, duplication, added latency, held message or changed clock,
 * whether that comes from a click, a plan or a flag. A run that starts with a greatest latency of 50 ms or more counts
 * too.
 */
import { healthyLatency } from '#app/run/network-faults.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, Network } from '#model/world.ts';

export function isUnhealthy({ loss, duplicate, latency }: Network, scenario: Scenario): boolean {
  return loss > 0 || duplicate > 0 || latency[1] > healthyLatency(scenario)[1];
}

const DISTURBANCES: ReadonlySet<string> = new Set(['lossy', 'slow', 'holdLink', 'duplicate', 'delay', 'hold', 'clock']);

/** Whether a timeout can be premature after this event, or a message late or repeated. Crashes and cuts do not count. */
export function disturbs({ choice, refused, world }: Moment, scenario: Scenario): boolean {
  return refused === null && (DISTURBANCES.has(choice!.type) || isUnhealthy(world.network, scenario));
}
