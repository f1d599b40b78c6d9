/** The settings of clients and resource, which every lock service has behind its own. */
import type { Env, Setting } from '#model/protocol.ts';
import { settingsOf } from '#protocols/kit/node/settings.ts';

const CYCLE = [
  { key: 'work', kind: 'number', value: 300, min: 1, max: 60_000, unit: 'ms' },
  { key: 'writeAfter', kind: 'number', value: 1, min: 1, max: 10_000, unit: 'ms' },
  { key: 'retryAfter', kind: 'number', value: 200, min: 20, max: 10_000, unit: 'ms' },
  { key: 'giveUpAfter', kind: 'number', value: 15_000, min: 100, max: 600_000, unit: 'ms' },
  { key: 'resource', kind: 'text', value: '' },
] as const satisfies readonly Setting[];

/**
 * What the resource checks before it accepts a write. token: only where grants have numbers that rise; transaction: the
 * lock service keeps the lists itself, and checks the lock as it writes.
 */
export type Protection = 'token' | 'owner' | 'version' | 'transaction';

export type LockSetting = (typeof CYCLE)[number]['key'] | 'protection';

/** `options`: those that a service allows, the usual one first. */
export function lockSettings(options: readonly Protection[]): readonly Setting[] {
  return [{ key: 'protection', kind: 'choice', value: options[0]!, options }, ...CYCLE];
}

export const { numberSetting } = settingsOf(CYCLE);

export function protectionOf({ config }: Pick<Env, 'config'>): Protection {
  return config['protection'] as Protection;
}

export function hasTokens(settings: readonly Setting[]): boolean {
  return settings.some(({ key, value }) => key === 'protection' && value === 'token');
}
