/** The client and resource settings, which every lock service lists after its own. */
import type { Env, Setting } from '#model/protocol.ts';
import { settingsOf } from '#protocols/shared/kit/node/settings.ts';

const CYCLE = [
  { key: 'work', kind: 'number', value: 300, min: 1, max: 600_000, unit: 'ms' },
  { key: 'writeAfter', kind: 'number', value: 1, min: 1, max: 10_000, unit: 'ms' },
  { key: 'retryAfter', kind: 'number', value: 200, min: 20, max: 10_000, unit: 'ms' },
  {
    key: 'giveUpAfter',
    kind: 'number',
    value: 15_000,
    min: 100,
    max: 600_000,
    unit: 'ms',
    replyWithin: 1,
    follows: ['ttl', 'lease', 'sessionTimeout', 'sessionLease', 'grace', 'lockDelay', 'work'],
    expiry: { timer: 'deadline' },
  },
  { key: 'resource', kind: 'text', value: '' },
] as const satisfies readonly Setting[];

/**
 * What the resource checks before it accepts a write. `token` requires grants with increasing numbers. With
 * `transaction`, the lock service stores the lists itself and checks the lock as part of the write.
 */
export type Protection = 'token' | 'owner' | 'version' | 'transaction';

export type LockSetting = (typeof CYCLE)[number]['key'] | 'protection';

/** `options` lists the protections that the service supports, with the default first. */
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
