import type { Env } from '#model/protocol.ts';
import type { SettingConditions, ValueInForce } from '#model/unworkable-settings.ts';
import { RELIED_ON } from '#protocols/row-lock/node/library.ts';
import { hasLease, numberSetting } from '#protocols/row-lock/node/settings.ts';

export const settingConditions: SettingConditions = {
  lease: (config) => hasLease({ config }),
  renewEvery: (config) => hasLease({ config }),
  renewDeadline: (config) => hasLease({ config }) && config['renewEvery'] !== 0,
};

/** The deadline counts from the next renewal, and a holder never relies on its lock beyond its lease. */
export function valuesInForce(env: Env): readonly ValueInForce[] {
  if (!settingConditions['renewDeadline']!(env.config)) return [];
  const asked = numberSetting(env, 'renewDeadline');
  const every = numberSetting(env, 'renewEvery');
  const left = Math.max(0, Math.floor(numberSetting(env, 'lease') * RELIED_ON) - every);
  return [
    { key: 'renewDeadline', value: Math.min(asked, left), needs: ['lease', Math.ceil((asked + every) / RELIED_ON)] },
  ];
}
