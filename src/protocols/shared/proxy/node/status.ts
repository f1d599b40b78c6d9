/** What a balancer currently thinks of each server. Nodes, properties and views all use these functions. */
import type { ServerStatus } from '#balancing/picker.ts';
import type { Pool } from '#balancing/pool.ts';
import type { Millis } from '#model/protocol.ts';
import type { ProxyConfig } from './settings.ts';
import { ruleOn, type Backend, type BalancerState, type Health } from './state.ts';

const MAX_DOUBLINGS = 3;
const SLOW_START_STEPS = 20;

/** nginx measures `fail_timeout` in whole seconds, so a server stays out for up to a second longer. */
function hasCoarseClock(pool: Pool, server: number): boolean {
  return pool.product === 'nginx' && pool.servers[server]!.failTimeoutMs % 1_000 === 0;
}

export function failureClock(pool: Pool, server: number, clock: Millis): Millis {
  return hasCoarseClock(pool, server) ? Math.floor(clock / 1_000) * 1_000 : clock;
}

export function pauseOf(pool: Pool, server: number, { failedTrials }: Health): Millis {
  return pool.servers[server]!.failTimeoutMs * (1 << Math.min(failedTrials, MAX_DOUBLINGS));
}

export function isPauseOver(pool: Pool, server: number, health: Health, clock: Millis): boolean {
  const { checkedAt } = health;
  return checkedAt === null || failureClock(pool, server, clock) - checkedAt > pauseOf(pool, server, health);
}

/** True from the failure that reaches `maxFails` until a request succeeds again. */
export function hasFailed(pool: Pool, server: number, { fails }: Health): boolean {
  const { maxFails } = pool.servers[server]!;
  return maxFails > 0 && fails >= maxFails;
}

/** True while passive checks keep the server out. */
export function isEjected(pool: Pool, server: number, health: Health, clock: Millis): boolean {
  return hasFailed(pool, server, health) && !isPauseOver(pool, server, health, clock);
}

/** The first time at which an ejected server may get a trial. */
export function endOfPause(pool: Pool, server: number, health: Health): Millis {
  return health.checkedAt! + pauseOf(pool, server, health) + (hasCoarseClock(pool, server) ? 1_000 : 1);
}

/** True while active checks keep the server out. */
export function isMarkedDown(pool: Pool, server: number, { score }: Health): boolean {
  return score < pool.servers[server]!.rise;
}

/** Whether the server may get requests at all. It may still be draining. */
export function isUsable(pool: Pool, server: number, { mode, health }: Backend, clock: Millis): boolean {
  return mode !== 'disabled' && !isMarkedDown(pool, server, health) && !isEjected(pool, server, health, clock);
}

export function isFull(pool: Pool, server: number, { open }: Backend): boolean {
  const { maxConnections } = pool.servers[server]!;
  return maxConnections > 0 && open >= maxConnections;
}

/** nginx has no queue, so it moves a session whose server is full. HAProxy redispatches it if that server's queue is full too. */
export function turnsSessionsAway({ pool, isExact }: ProxyConfig, server: number, backend: Backend): boolean {
  if (!isFull(pool, server, backend)) return false;
  const { maxQueue } = pool.servers[server]!;
  return (
    pool.product === 'nginx' || (isExact && pool.redispatch !== 0 && maxQueue > 0 && backend.queue.size >= maxQueue)
  );
}

/** During slow start the weight grows in steps from a twentieth to its full value. */
function currentWeight(pool: Pool, server: number, { weight, health }: Backend, clock: Millis): number {
  const { slowStartMs } = pool.servers[server]!;
  if (health.returnedAt === null || slowStartMs === 0 || clock - health.returnedAt >= slowStartMs) return weight;
  const steps = Math.floor((SLOW_START_STEPS * (clock - health.returnedAt)) / slowStartMs);
  return (weight * Math.max(1, steps)) / SLOW_START_STEPS;
}

/** The picker's input. */
export function statusesOf(
  { pool, loadReportIntervalMs }: ProxyConfig,
  { env, backends }: Pick<BalancerState, 'env' | 'backends'>,
  clock: Millis,
): readonly ServerStatus[] {
  return backends.map((backend, server) => ({
    up: backend.mode === 'enabled' && isUsable(pool, server, backend, clock),
    weight: currentWeight(pool, server, backend, clock),
    open: backend.open + backend.queue.size,
    load:
      loadReportIntervalMs === 0
        ? undefined
        : backend.reported + (ruleOn(env, 'count-own-requests') ? backend.sentSinceReport : 0),
  }));
}
