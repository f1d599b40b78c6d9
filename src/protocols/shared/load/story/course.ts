/** Reads from the moments of a stepped run what a measured run records as it goes. */
import { CATEGORY } from '#model/choice.ts';
import type { EndOfRun } from '#model/story/conclusion.ts';
import {
  NO_QUEUE,
  type Course,
  type PlanMark,
  type QueueRecord,
  type ServiceFacts,
  type Unserved,
} from '#model/load/load-headline.ts';
import { BUCKET_MS, type LoadClaims, type Measurable } from '#model/load/load.ts';
import { OpenRequests } from '#model/load/open-requests.ts';
import { NO_OUTAGES, type Outage } from '#model/load/outage.ts';
import type { NodeId } from '#model/protocol.ts';
import { claims } from '#protocols/shared/kit/verify/properties.ts';

export type Probes = Required<Pick<Measurable, 'gauges' | 'watchOutages'>>;

export interface SteppedCourse extends Course, Pick<ServiceFacts, 'duration' | 'marks' | 'outages'> {
  /** The outages that have ended since the user's latest action. */
  readonly recentOutages: readonly Outage[];
}

export function readCourse(
  probes: Probes,
  { scenario, moments, action }: Pick<EndOfRun, 'scenario' | 'moments' | 'action'>,
): SteppedCourse {
  const watch = probes.watchOutages(scenario);
  const marks: PlanMark[] = [];
  const queues: { [node: NodeId]: QueueRecord } = {};
  let log = NO_OUTAGES;
  let logBeforeAction = NO_OUTAGES;
  const unserved: Unserved[] = [];
  const requests = new OpenRequests();
  const okPerBucket: number[] = [];
  const begunPerBucket: number[] = [];
  for (let index = 1; index < moments.length; index++) {
    const moment = moments[index]!;
    const { choice, node, refused, world } = moment;
    if (moment === action[0]) logBeforeAction = log;
    log = watch.step(log, moment, moments[index - 1]!.world);
    if (choice !== null && CATEGORY[choice.type] !== 'step')
      marks.push({ kind: 'plan', at: world.now, choice, skipped: refused !== null });
    const bucket = Math.floor(world.now / BUCKET_MS);
    begunPerBucket[bucket] = (begunPerBucket[bucket] ?? 0) + claims(moment, 'request-begun').length;
    requests.add(moment, (request) => unserved.push(request));
    for (const { outcome } of claims<LoadClaims['request-ended']>(moment, 'request-ended'))
      if (outcome === 'ok') okPerBucket[bucket] = (okPerBucket[bucket] ?? 0) + 1;
    const state = node === null ? null : world.nodes[node]!.state;
    if (node === null || state === null) continue;
    const { queue, wasted = 0, rejected = 0 } = probes.gauges(state, world.now) ?? {};
    if (queue === undefined) continue;
    const known = queues[node] ?? NO_QUEUE;
    const peak = queue > known.longest && { longest: queue, longestAt: world.now };
    queues[node] = { ...known, ...peak, last: queue, wasted, rejected };
  }
  const duration = moments.at(-1)!.world.now;
  unserved.push(...requests.waiting(duration));
  const outages = watch.list(log, duration);
  const recentOutages = outages.filter((one) => !one.isOngoing && !logBeforeAction.ended.includes(one));
  return { duration, marks, outages, recentOutages, queues, unserved, begunPerBucket, okPerBucket };
}
