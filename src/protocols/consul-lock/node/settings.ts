/** The settings of the Consul lock. Times are a tenth of the Go client's defaults. */
import type { Env, Setting } from '#model/protocol.ts';
import { settingsOf } from '#protocols/shared/kit/node/settings.ts';
import { FORWARDING } from '#protocols/shared/locks/node/forwarding.ts';
import type { Protection } from '#protocols/shared/locks/node/settings.ts';
import { stepLimit } from '#protocols/shared/locks/node/step-limits.ts';

export const CONSUL_SETTINGS = [
  { key: 'ttl', kind: 'number', value: 1_500, min: 1_000, max: 86_400_000, unit: 'ms' },
  { key: 'lockDelay', kind: 'number', value: 1_500, min: 0, max: 60_000, unit: 'ms' },
  { key: 'behavior', kind: 'choice', value: 'release', options: ['release', 'delete'] },
  { key: 'nodeCheck', kind: 'switch', value: false },
  { key: 'blockFor', kind: 'number', value: 1_500, min: 100, max: 60_000, unit: 'ms' },
  { key: 'acquireAgain', kind: 'number', value: 500, min: 20, max: 60_000, unit: 'ms' },
  FORWARDING,
  { key: 'consistentReads', kind: 'switch', value: true, later: { since: 3, before: false } },
  { key: 'readsFail', kind: 'switch', value: true, later: { since: 4, before: false } },
  { key: 'monitorRetries', kind: 'number', value: 0, min: 0, max: 100, unit: '', later: { since: 4, before: 0 } },
  { key: 'renewalDeadline', kind: 'switch', value: false, later: { since: 4, before: true } },
  { key: 'wallClockDelay', kind: 'switch', value: false, later: { since: 4, before: true } },
] as const satisfies readonly Setting[];

export const PROTECTIONS: readonly Protection[] = ['token', 'owner', 'version'];

export const { numberSetting, booleanSetting } = settingsOf(CONSUL_SETTINGS);

export const deletesKeys = ({ config }: Pick<Env, 'config'>) => config['behavior'] === 'delete';

/** A blocking read fails when a connection on its path breaks or its leader steps down. */
export const readsFail = (env: Pick<Env, 'config'>): boolean => booleanSetting(env, 'readsFail');

/** The leader invalidates a session after this many TTLs without a renewal. */
export const TTL_MULTIPLIER = 2;

/**
 * With `nodeCheck`: how often the leader probes the clients' agents, and how long an agent may be silent before it
 * counts as failed.
 */
export const [PROBE_EVERY, FAILS_AFTER] = [100, 500];

/** How many blocking reads fail in one step. Any others time out and are repeated. */
export const mostFailedReads = (env: Env): number => stepLimit(env, 64);
