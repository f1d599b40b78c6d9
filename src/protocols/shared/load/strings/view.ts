/** The text of the views of load generators, queues and their messages. */
import { formatNumber, groupedQuantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis } from '#model/protocol.ts';

const perSecond = (rate: number): string => `${formatNumber(Math.round(rate * 10) / 10)}/s`;

export const loadViewStrings = defineStrings('load-view', {
  client: 'client',
  none: 'none',
  idle: 'idle',
  rate: (rate: number) => `sends ${perSecond(rate)}`,
  users: (users: number) => groupedQuantity(users, 'user'),
  paced: (rate: number) => `plans ${perSecond(rate)}`,
  open: (count: number) => `${formatNumber(count)} open`,
  waitsFor: (id: string) => `waits for ${id}`,
  worksOn: (id: string) => `works on ${id}`,
  working: (count: number) => `${count} in progress`,
  waiting: (count: number) => `${formatNumber(count)} waiting`,
  slowdown: (factor: number) => (factor > 1 ? `${factor}× slower` : `${Math.round(10 / factor) / 10}× faster`),
  breaker: { closed: 'closed', open: 'open', 'half-open': 'half-open' },
  fields: {
    load: 'load',
    requests: 'requests begun',
    open: 'open requests',
    breaker: 'circuit breaker',
    working: 'in progress',
    waiting: 'waiting',
    received: 'received since it started',
    served: 'served',
    wasted: 'served too late',
    rejected: 'rejected',
  },
  request: (id: string, attempt: number) => (attempt > 1 ? `retry ${id}` : id),
  statuses: { ok: 'OK', refused: 'refused', failed: 'error' },
  response: (id: string, status: string) => `${id} ${status}`,
  cancel: (id: string) => `cancel ${id}`,
  queued: (id: string, age: Millis, isAbandoned: boolean) =>
    `${id} arrived ${formatNumber(age)} ms ago.${isAbandoned ? ' Its sender has stopped waiting.' : ''}`,
});

export type LoadViewStrings = (typeof loadViewStrings)['en'];
