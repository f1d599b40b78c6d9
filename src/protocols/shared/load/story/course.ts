/** Reads from the moments of a stepped run what a measured run records as it goes. */
import { CATEGORY } from '#model/choice.ts';
import { NO_QUEUE, type PlanMark, type QueueRecord, type ServiceFacts } from '#model/load-headline.ts';
import type { LoadClaims, Measurable } from '#model/load.ts';
import { NO_OUTAGES } from '#model/outage.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { claims } from '#protocols/shared/kit/verify/properties.ts';

export type Probes = Required<Pick<Measurable, 'gauges' | 'watchOutages'>>;

export function readCourse(
  probes: Probes,
  scenario: Scenario,
  moments: readonly Moment[],
): Pick<ServiceFacts, 'duration' | 'marks' | 'outages' | 'queues' | 'firstErrorAt'> {
  const watch = probes.watchOutages(scenario);
  const marks: PlanMark[] = [];
  const queues: { [node: NodeId]: QueueRecord } = {};
  let log = NO_OUTAGES;
  let firstErrorAt: Millis | null = null;
  for (let index = 1; index < moments.length; index++) {
    const moment = moments[index]!;
    const { choice, node, refused, world } = moment;
    log = watch.step(log, moment, moments[index - 1]!.world);
    if (choice !== null && CATEGORY[choice.type] !== 'step')
      marks.push({ kind: 'plan', at: world.now, choice, skipped: refused !== null });
    if (claims<LoadClaims['request-ended']>(moment, 'request-ended').some(({ outcome }) => outcome !== 'ok'))
      firstErrorAt ??= world.now;
    const state = node === null ? null : world.nodes[node]!.state;
    if (node === null || state === null) continue;
    const { queue, wasted = 0, rejected = 0 } = probes.gauges(state, world.now) ?? {};
    if (queue !== undefined)
      queues[node] = { longest: Math.max(queue, (queues[node] ?? NO_QUEUE).longest), last: queue, wasted, rejected };
  }
  const duration = moments.at(-1)!.world.now;
  return { duration, marks, outages: watch.list(log, duration), queues, firstErrorAt };
}
