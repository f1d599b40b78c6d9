/** The requests that an audit makes, and what it expects of them. */
import { checkExpectation, type AuditRequests } from '#checks/audit-requests.ts';
import type { AuditPlan } from '#model/audit.ts';
import type { Expectation } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';

export interface Probe {
  readonly key: string;
  readonly server: NodeId;
  readonly command: string;
  readonly isOwnCopy?: boolean;
}

export function needsClient({ read, readCopy, write }: AuditPlan): boolean {
  return (read ?? readCopy ?? write) !== undefined;
}

export function successOf({ isOwnCopy }: Probe, event: number): Expectation {
  return { event, check: isOwnCopy ? 'stays' : 'succeeds' };
}

/** Every request must succeed, and then meet its further expectation, if it has one. */
export function firstUnmet(
  requests: AuditRequests,
  probes: readonly Probe[],
  events: readonly number[],
  further: (probe: Probe, event: number) => Expectation | null,
): Expectation | null {
  const isUnmet = (one: Expectation | null) => one !== null && checkExpectation(requests, one) !== null;
  return (
    events.map((event, index) => successOf(probes[index]!, event)).find(isUnmet) ??
    events.map((event, index) => further(probes[index]!, event)).find(isUnmet) ??
    null
  );
}
