/** Traces a request to a fault by where it failed: in a part that had an outage, or at a node that was stopped or failing. */
import type { Unserved } from '#model/load/load-headline.ts';
import { BUCKET_MS } from '#model/load/load.ts';
import type { Outage } from '#model/load/outage.ts';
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

/** A request that outlives its own outage competes for retries with those of any other. */
function outlivedInto(request: Unserved, own: Outage, other: Outage): boolean {
  const ended = BUCKET_MS * Math.floor(request.to / BUCKET_MS);
  return !own.isOngoing && own.to < ended && other.from < ended && own.to < other.to && wasCaught(request, other);
}

/** The causes that kept the request's last node from serving it. An outage is a better explanation than one stopped copy. */
export function causesOf<T extends Cause>(request: Unserved, causes: readonly T[]): readonly T[] {
  const { lastNode } = request;
  if (lastNode === null) return [];
  const own = causes
    .flatMap(({ outages }) => outages)
    .filter((one) => one.nodes.includes(lastNode) && wasCaught(request, one));
  if (own.length === 0) return causes.filter(({ faults }) => faults.some((one) => isStoppedBy(request, one)));
  return causes.filter(({ outages }) =>
    outages.some((other) => own.some((one) => one === other || outlivedInto(request, one, other))),
  );
}
