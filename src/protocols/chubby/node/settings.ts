/** The settings of Chubby. Times are a tenth of those in the paper. */
import type { Env, Millis, Setting } from '#model/protocol.ts';
import { settingsOf } from '#protocols/shared/kit/node/settings.ts';
import type { Protection } from '#protocols/shared/locks/node/settings.ts';

export const CHUBBY_SETTINGS = [
  { key: 'sessionLease', kind: 'number', value: 1_200, min: 600, max: 600_000, unit: 'ms' },
  { key: 'grace', kind: 'number', value: 4_500, min: 1, max: 600_000, unit: 'ms' },
  { key: 'lockDelay', kind: 'number', value: 1_000, min: 0, max: 60_000, unit: 'ms' },
  { key: 'clockBound', kind: 'number', value: 1.03, min: 1.03, max: 3, unit: '×' },
  { key: 'busyFactor', kind: 'number', value: 1, min: 1, max: 5, unit: '×' },
  { key: 'refreshTime', kind: 'number', value: 6_000, min: 1, max: 60_000, unit: 'ms' },
  { key: 'checkSequencers', kind: 'switch', value: false },
] as const satisfies readonly Setting[];

export const PROTECTIONS: readonly Protection[] = ['token', 'owner', 'version'];

export const { numberSetting, booleanSetting } = settingsOf(CHUBBY_SETTINGS);

/** The number of sessions at which a master counts as busy. */
export const BUSY_FROM = 3;

/** The fraction of a lease that is left when the master replies to a held KeepAlive. */
export const MARGIN = 1 / 4;

/** §2.4: a client may choose its lock-delay up to the cell's limit, which is also the default. */
export function lockDelayOf(env: Pick<Env, 'config'>, chosen: Millis = Infinity): Millis {
  return Math.min(chosen, numberSetting(env, 'lockDelay'));
}

/** Returns the lease that a busy master grants. */
export function longestLease(env: Pick<Env, 'config'>): Millis {
  return Math.round(numberSetting(env, 'sessionLease') * numberSetting(env, 'busyFactor'));
}
