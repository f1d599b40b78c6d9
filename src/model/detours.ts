/** How a plan adapts when the run does not go as its author expected. */
import { CATEGORY, LEADER, type Choice } from './choice.ts';
import type { Millis, Setting } from './protocol.ts';
import type { Scenario } from './trace.ts';
import type { World } from './world.ts';

/** The kernel applies this setting. A protocol that offers it must report the fact `leads`. */
export const WAIT_FOR_LEADER = {
  key: 'waitForLeader',
  kind: 'switch',
  value: false,
  later: { since: 6, before: false },
} as const satisfies Setting;

/** Whether a line of the plan is a request that goes to the leader, and waits for one if necessary. */
export function waitsForLeader({ config }: Scenario, { nodes }: World, line: Choice): boolean {
  if (config[WAIT_FOR_LEADER.key] !== true || line.type !== 'request' || line.to === undefined) return false;
  return line.to === LEADER || nodes[line.to]?.status === 'down';
}

/** Whether `skip faults` cancels this line. Repairs and forced timeouts make no sense without their faults. */
export function isSkippable({ type }: Choice): boolean {
  return CATEGORY[type] !== 'request';
}

/** The lines of the plan whose time has not come yet, without those that will be skipped. */
export function linesAhead({ plan }: Scenario, { planned, skipsFaults }: World): readonly Choice[] {
  return plan.slice(planned).flatMap(([, line]) => (skipsFaults && isSkippable(line) ? [] : [line]));
}

/** When the first postponed request is due, or null if none is due before the plan's next line. */
export function postponedUntil({ plan }: Scenario, { postponed, planned }: World): Millis | null {
  const due = postponed?.due ?? null;
  return due !== null && due <= (plan[planned]?.[0] ?? Infinity) ? due : null;
}
