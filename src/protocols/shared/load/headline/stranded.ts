/** Traces a request to a fault by where it failed: in a part that had an outage, or at a node that was stopped or failing. */
import type { Unserved } from '#model/load-headline.ts';
import type { Outage } from '#model/outage.ts';
import type { Millis } from '#model/protocol.ts';
import type { FaultPeriod } from './fault-periods.ts';

/** A request that began this long before a fault may still have been on its way, however fast the service is. */
export const IN_FLIGHT_MS = 200;

interface Cause {
  readonly faults: readonly FaultPeriod[];
  readonly outages: readonly Outage[];
}

/** A hold-up that is shorter than an ordinary request explains no failure. */
const wasCaught = (request: Unserved, { from, to }: { readonly from: Millis; readonly to: Millis }): boolean =>
  to - from > IN_FLIGHT_MS && from <= request.to && request.from < to;

function isStoppedBy(request: Unserved, fault: FaultPeriod): boolean {
  const { choice } = fault;
  if (!('node' in choice) || choice.node !== request.lastNode || !wasCaught(request, fault)) return false;
  return (
    choice.type === 'crash' || choice.type === 'pause' || (fault.failsRequests === true && request.outcome === 'failed')
  );
}

/** The causes that kept the request's last node from serving it. An outage is a better explanation than one stopped copy. */
export function causesOf<T extends Cause>(request: Unserved, causes: readonly T[]): readonly T[] {
  const { lastNode } = request;
  if (lastNode === null) return [];
  const withOutage = causes.filter(({ outages }) =>
    outages.some((outage) => outage.nodes.includes(lastNode) && wasCaught(request, outage)),
  );
  return withOutage.length > 0
    ? withOutage
    : causes.filter(({ faults }) => faults.some((one) => isStoppedBy(request, one)));
}
