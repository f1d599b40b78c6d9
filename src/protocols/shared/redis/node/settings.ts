/** The settings shared by both Redis-based locks. */
import type { Env, Millis, Setting } from '#model/protocol.ts';
import { settingsOf } from '#protocols/shared/kit/node/settings.ts';
import type { Protection } from '#protocols/shared/locks/node/settings.ts';

/** `none` means no append-only file, which is the Redis default. The other values are those of `appendfsync`. */
const PERSISTENCES = ['none', 'everysec', 'always'] as const;
export type Persistence = (typeof PERSISTENCES)[number];

export const REDIS_SETTINGS = [
  { key: 'ttl', kind: 'number', value: 1_000, min: 100, max: 600_000, unit: 'ms' },
  { key: 'extendEvery', kind: 'number', value: 400, min: 0, max: 600_000, unit: 'ms' },
  { key: 'answerTimeout', kind: 'number', value: 100, min: 5, max: 60_000, unit: 'ms', replyWithin: 1 },
  { key: 'retryDelay', kind: 'number', value: 200, min: 20, max: 60_000, unit: 'ms' },
  { key: 'drift', kind: 'number', value: 2, min: 0, max: 50, unit: '%' },
  { key: 'persistence', kind: 'choice', value: 'none', options: PERSISTENCES, later: { since: 4, before: 'everysec' } },
] as const satisfies readonly Setting[];

/** Only Redlock has this setting, because it makes no difference with one master. */
export const IN_TURN = { key: 'inTurn', kind: 'switch', value: false } as const satisfies Setting;

/** Keys have no increasing number, so there are no fencing tokens. */
export const PROTECTIONS: readonly Protection[] = ['owner', 'version'];

export const { numberSetting } = settingsOf(REDIS_SETTINGS);

type Config = Pick<Env, 'config'>;

export const persistenceOf = ({ config }: Config): Persistence => config['persistence'] as Persistence;

export const asksInTurn = ({ config }: Config): boolean => config[IN_TURN.key] === true;

/** Returns how much two clocks may differ after one TTL, plus 2 ms for their precision. */
export function driftOf(env: Config): Millis {
  return Math.ceil((numberSetting(env, 'ttl') * numberSetting(env, 'drift')) / 100) + 2;
}

/** Returns the range from 0.5 to 1.5 times the retry delay. */
export function retryRange(env: Config): readonly [min: Millis, max: Millis] {
  const delay = numberSetting(env, 'retryDelay');
  return [Math.round(delay / 2), Math.round(1.5 * delay)];
}
