/** The settings of the ZooKeeper lock, in addition to ZAB's. Times are a tenth of the real ones. */
import type { Env, Millis, Setting } from '#model/protocol.ts';
import { settingsOf } from '#protocols/shared/kit/node/settings.ts';
import type { Protection } from '#protocols/shared/locks/node/settings.ts';

type Config = Pick<Env, 'config'>;

export const ZOOKEEPER_SETTINGS = [
  { key: 'sessionTimeout', kind: 'number', value: 1_000, min: 20, max: 600_000, unit: 'ms' },
  { key: 'reconnectAfter', kind: 'number', value: 50, min: 10, max: 10_000, unit: 'ms' },
  { key: 'clientExpires', kind: 'switch', value: true },
  {
    key: 'longestPingInterval',
    kind: 'number',
    value: 1_000,
    min: 20,
    max: 600_000,
    unit: 'ms',
    later: { since: 3, before: 600_000 },
  },
  { key: 'revocable', kind: 'switch', value: false },
] as const satisfies readonly Setting[];

export const PROTECTIONS: readonly Protection[] = ['token', 'owner', 'version'];

export const { numberSetting, booleanSetting } = settingsOf(ZOOKEEPER_SETTINGS);

export const tickOf = ({ config }: Config): Millis => config['tickTime'] as number;

export const TIMEOUT_TICKS = { least: 2, most: 20 };

/** Clamps the requested session timeout to the range that servers allow. */
export function timeoutOf(env: Config, asked: Millis = numberSetting(env, 'sessionTimeout')): Millis {
  return Math.min(Math.max(asked, TIMEOUT_TICKS.least * tickOf(env)), TIMEOUT_TICKS.most * tickOf(env));
}

/** Returns how long a client may be idle before it pings (ClientCnxn.java). */
export function pingIntervalOf(env: Config, timeout: Millis): Millis {
  return Math.min(Math.floor(timeout / 3), numberSetting(env, 'longestPingInterval'));
}

/** As in ExpiryQueue.java, a deadline is rounded up, so the current tick does not count. */
export function ticksOfTerm(env: Config, timeout: Millis): number {
  return Math.ceil(timeout / tickOf(env)) + 1;
}
