/** A balancer's configuration: a pool, and the options that neither nginx nor HAProxy has. 0 switches an option off. */
import { isConnectFailure, type Pool } from '#balancing/pool.ts';
import { poolOf } from '#balancing/settings.ts';
import type { Env, Millis, NodeId, Setting } from '#model/protocol.ts';
import { settingsOf } from '#protocols/shared/kit/node/settings.ts';
import { generatorConfig } from '#protocols/shared/load/node/settings.ts';

/** A balancer rejects further requests while this many are open, as the real ones do at their global limit. */
export const MAX_OPEN_REQUESTS = 50_000;

export const PROXY_SETTINGS = [
  { key: 'balancerQueueLimit', kind: 'number', value: 0, min: 0, max: MAX_OPEN_REQUESTS, unit: '' },
  { key: 'retryBackoff', kind: 'number', value: 0, min: 0, max: 60_000, unit: 'ms' },
  { key: 'retryBudget', kind: 'number', value: 0, min: 0, max: 100, unit: '%' },
  { key: 'hedgeAfter', kind: 'number', value: 0, min: 0, max: 60_000, unit: 'ms' },
  { key: 'loadReportInterval', kind: 'number', value: 0, min: 0, max: 60_000, unit: 'ms' },
  { key: 'simplified', kind: 'switch', value: false, later: { since: 5, before: true }, forOldRuns: true },
] as const satisfies readonly Setting[];

export interface ProxyConfig {
  readonly pool: Pool;
  /** The node of each server in the pool. */
  readonly nodes: readonly NodeId[];
  readonly queueLimit: number;
  readonly retryBackoffMs: Millis;
  /** Retries and hedges, as a percentage of the requests. */
  readonly retryBudget: number;
  readonly hedgeAfterMs: Millis;
  readonly loadReportIntervalMs: Millis;
  /** Whether a backend is sent a cancellation when the balancer stops waiting for it. */
  readonly cancels: boolean;
  /**
   * Whether connections, check timeouts and full queues are handled as in nginx and HAProxy. It is false for the generic
   * balancer, and in runs that were saved before the lab did this.
   */
  readonly isExact: boolean;
}

const { numberSetting } = settingsOf(PROXY_SETTINGS);

/** Reads `POOL_SETTINGS`, `PROXY_SETTINGS` and the generator's settings. Throws a TextError if one is invalid. */
export function readProxyConfig(env: Pick<Env, 'config'>, nodes: readonly NodeId[]): ProxyConfig {
  const pool = poolOf(env.config, nodes);
  return {
    pool: pool.mode === 'tcp' ? withoutHttp(pool) : pool,
    nodes,
    queueLimit: numberSetting(env, 'balancerQueueLimit'),
    retryBackoffMs: numberSetting(env, 'retryBackoff'),
    retryBudget: numberSetting(env, 'retryBudget'),
    hedgeAfterMs: numberSetting(env, 'hedgeAfter'),
    loadReportIntervalMs: numberSetting(env, 'loadReportInterval'),
    cancels: generatorConfig(env).clientCancels,
    isExact: pool.product !== 'generic' && env.config['simplified'] !== true,
  };
}

function withoutHttp(pool: Pool): Pool {
  const retryOn = pool.retryOn.filter(isConnectFailure);
  return { ...pool, retryOn, keepAlive: false, sticky: pool.sticky === 'cookie' ? 'none' : pool.sticky };
}

/** The retry budget is counted in hundredths of a retry. */
export const RETRY_COST = 100;
/** The budget starts full and holds at most this many retries. */
export const RETRY_RESERVE = 10;

/** The budget after one more request has arrived. */
export function refillBudget(tokens: number, { retryBudget }: ProxyConfig): number {
  return Math.min(RETRY_RESERVE * RETRY_COST, tokens + retryBudget);
}
