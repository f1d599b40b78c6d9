/** English strings for measured runs. */
import { formatNumber, groupedQuantity } from '#base/english.ts';
import type { LatencyPart } from '#model/load/latency-parts.ts';
import { BUCKET_MS, LOAD_LIMITS, type LoadSummary, type Report, type TheoryCaveat } from '#model/load/load.ts';
import type { Millis } from '#model/protocol.ts';
import type { ServerTraffic, Traffic } from '#model/load/traffic.ts';

const time = (millis: Millis) => (millis < 1_000 ? `${formatNumber(millis)} ms` : `${formatNumber(millis / 1_000)} s`);
const times = (count: number) => (count === 1 ? 'once' : count === 2 ? 'twice' : groupedQuantity(count, 'time'));
const unlessZero = (count: number, noun: string) => (count === 0 ? [] : [groupedQuantity(count, noun)]);

const FAILURES: { readonly [kind: string]: string } = {
  'connect-error': 'refused connection',
  'connect-timeout': 'connect timeout',
  timeout: 'response timeout',
  reset: 'reset connection',
  closed: 'closed connection',
};

/** The kind is a failure or an HTTP status. */
function describeCount([kind, count = 0]: readonly [string, number | undefined]): string {
  return kind in FAILURES ? groupedQuantity(count, FAILURES[kind]!) : `${formatNumber(count)} × status ${kind}`;
}

const perSecond = (rate: number) => `${groupedQuantity(rate, 'request')} per second`;

export type MeasureStrings = typeof measureEnglish;

export const measureEnglish = {
  time,
  load({ loop, rate, users, think, varies }: LoadSummary): string {
    const upTo = varies ? 'up to ' : '';
    if (loop === 'open') return `open loop, ${upTo}${perSecond(rate)}`;
    if (loop === 'paced') return `paced loop, ${upTo}${perSecond(rate)} from ${groupedQuantity(users, 'user')}`;
    return `closed loop, ${upTo}${groupedQuantity(users, 'user')}, ${think === 0 ? 'no think time' : `think time ${time(think)}`}`;
  },
  refused: {
    notMeasurable: (protocol: string) => `${protocol} has no load generator, so it cannot be measured`,
    duration: (until: Millis) =>
      `a measured run must last from ${time(BUCKET_MS)} to ${time(LOAD_LIMITS.durationMs)}, not ${time(until)}`,
    warmUp: (warmUp: Millis, until: Millis) =>
      `a warm-up of ${time(warmUp)} leaves nothing to measure in a run of ${time(until)}; shorten the warm-up`,
    rate: (rate: number) =>
      `${perSecond(rate)} is above the limit of ${formatNumber(LOAD_LIMITS.rate)}; lower the rate`,
    users: (users: number) =>
      `${formatNumber(users)} users are more than the limit of ${formatNumber(LOAD_LIMITS.users)}; use fewer`,
    requests: (rate: number, until: Millis) =>
      `${perSecond(rate)} for ${time(until)} is more than the limit of ${formatNumber(LOAD_LIMITS.requests)} requests per run; lower the rate or shorten the run`,
    noLoad: 'there is no load to measure; set a request rate, or a closed loop with users',
  },
  errorCount: (count: number, outcome: 'refused' | 'failed' | 'unknown') =>
    `${formatNumber(count)} ${{ refused: 'rejected', failed: 'failed', unknown: 'timed out' }[outcome]}`,
  stopped: {
    cancelled: 'The run was stopped before its end.',
    backlog: `The run stopped because more than ${formatNumber(LOAD_LIMITS.backlog)} requests were waiting. They arrive faster than the servers can serve them.`,
    eventsPerSecond: `The run stopped because one second had more than ${formatNumber(LOAD_LIMITS.requestsPerSecond)} requests or ${formatNumber(LOAD_LIMITS.eventsPerSecond)} events. Use fewer users, or a longer think time or backoff.`,
    requests: `The run stopped at the limit of ${formatNumber(LOAD_LIMITS.requests)} requests.`,
  } satisfies { readonly [reason in NonNullable<Report['stopped']>]: string },
  growing: (queued: number) =>
    `The queues were still growing, and held ${groupedQuantity(queued, 'request')} at the end. A longer run would give worse results.`,
  openGrowing: (open: number) =>
    `The number of open requests was still growing, and reached ${formatNumber(open)}. A longer run could give worse results.`,
  parts: {
    network: 'Network',
    queue: 'Queue',
    service: 'Service',
    groupCommit: 'Group commit',
    fsync: 'Fsync',
    replication: 'Replication',
    lock: 'Lock',
    retry: 'Retry',
  } satisfies { readonly [part in LatencyPart]: string },
  overflowed: (messages: number) =>
    `${groupedQuantity(messages, 'message was', 'messages were')} lost because too many were waiting for one node, as happens when it is paused. This is a limit of the lab, not of the system, and it can cause timeouts. Lower the rate or shorten the pause.`,
  traffic: {
    responses({ responses, clientTimeouts }: Traffic): string {
      const parts = [...Object.entries(responses).map(describeCount), ...unlessZero(clientTimeouts, 'timeout')];
      return parts.length === 0 ? 'none yet' : parts.join(', ');
    },
    balancer: ({ retries, hedges, rejections }: Traffic) =>
      [
        groupedQuantity(retries, 'retry', 'retries'),
        ...unlessZero(hedges, 'hedge'),
        ...unlessZero(
          Object.values(rejections).reduce<number>((sum, count) => sum + count!, 0),
          'rejection',
        ),
      ].join(', '),
    server({ tries, errors, abandoned, ejections, markedDown }: ServerTraffic): string {
      const failures = [
        ...Object.entries(errors).map(describeCount),
        ...(abandoned === 0 ? [] : [`${formatNumber(abandoned)} abandoned by the client`]),
      ];
      return [
        ...(failures.length === 0 ? [] : [`${failures.join(', ')} in ${groupedQuantity(tries, 'try', 'tries')}`]),
        ...(ejections === 0 ? [] : [`ejected ${times(ejections)}`]),
        ...(markedDown === 0 ? [] : [`marked down ${times(markedDown)}`]),
      ].join('; ');
    },
  },
  theory: {
    exact: (name: string) =>
      `The ${name} formula describes this system, so the points should approach its curve in long runs.`,
    inexact: (name: string) => `The ${name} curve is only a reference for this system.`,
  },
  caveats: {
    arrivals: 'The formula assumes Poisson arrivals. Evenly spaced requests wait less.',
    routing: 'The formula assumes that each request goes to a random server. Most balancing algorithms do better.',
    'unequal-servers': 'The formula assumes that all servers are equally fast and get equal shares.',
    'queue-policy': 'The formula assumes an unbounded queue that serves the oldest request first and drops nothing.',
    retries: 'The formula does not include the extra load from retries.',
    approximation:
      'There is no exact formula for several workers with these service times, so this is the Allen–Cunneen approximation.',
    'short-service': 'Latencies are whole milliseconds, which matters when the service time is this short.',
  } satisfies { readonly [caveat in TheoryCaveat]: string },
};
