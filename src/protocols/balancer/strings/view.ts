/** The text of the subject's pictures. */
import { formatNumber, groupedQuantity, joinList, plural } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';

export const balancerViewStrings = defineStrings('balancer-view', {
  roles: { balancer: 'balancer', server: 'server' },
  /** Shorter names for the stage. The other algorithms keep the names that the form uses. */
  algorithms: { 'least-connections': 'least conn.', 'two-choices': 'two choices' } as {
    readonly [algorithm: string]: string;
  },
  probes: {
    Connect: 'connect',
    Accept: 'accept',
    HealthCheck: 'health check',
    HealthReport: 'health report',
    LoadQuery: 'load query',
    LoadReport: 'load report',
  },
  fields: { algorithm: 'algorithm', received: 'received', open: 'open requests', waiting: 'waiting for a connection' },
  opinions: {
    up: 'up',
    'marked-down': 'marked down',
    ejected: 'ejected',
    draining: 'draining',
    disabled: 'disabled',
  },
  opinionOf: (server: NodeId, opinion: string) => `${server} ${opinion}`,
  opinionBy: (balancer: NodeId, opinion: string) => `${opinion} at ${balancer}`,
  backend: (opinion: string, weight: number, open: number) => `${opinion}, weight ${weight}, ${open} open`,
  statuses: { paused: 'paused', down: 'crashed' },
  /** The times are in seconds. */
  past: {
    down: (from: string, to: string) => `crashed at ${from} s, back at ${to} s`,
    paused: (from: string, to: string) => `was paused from ${from} to ${to} s`,
    'marked-down': (from: string, to: string) => `marked down ${from}–${to} s`,
  },
  weight: (weight: number) => `weight ${weight}`,
  backup: 'backup',
  fails: (percent: number) => (percent === 100 ? 'failing' : `fails ${percent}%`),
  reported: (load: number) => `last reported load: ${load}`,
  queues: 'Queues',
  row: (server: string, working: number, waiting: number, received: number, tags: readonly string[]) =>
    [`${server}: ${working} in progress, ${waiting} waiting, ${received} received`, ...tags].join(', '),
  summary: {
    wasted: (servers: readonly NodeId[]) =>
      `${joinList(servers)} ${servers.length === 1 ? 'is' : 'are'} working on requests whose senders have stopped waiting (drawn hollow).`,
    failed: (failed: number, ended: number) =>
      ended === 1
        ? 'The only request that ended in the last second failed.'
        : failed === ended
          ? `All ${formatNumber(ended)} requests that ended in the last second failed.`
          : `Of the ${formatNumber(ended)} requests that ended in the last second, ${formatNumber(failed)} failed.`,
    behind: (client: NodeId, time: Millis) =>
      `${client} is ${formatNumber(time)} ms behind its schedule. A latency measured from the send leaves out this wait.`,
    atBalancers: (count: number) =>
      `${groupedQuantity(count, 'request')} ${plural(count, 'is', 'are')} waiting at the balancer for a free connection.`,
    longest: (server: NodeId, length: number) =>
      `The longest queue is at ${server}: ${groupedQuantity(length, 'request')}.`,
    empty: 'No request is waiting in a queue.',
  },
  chart: { title: 'Requests', unit: '/s', begun: 'offered', sent: 'sent, with retries', ok: 'successful' },
});

export type BalancerViewStrings = (typeof balancerViewStrings)['en'];
