import type { Env } from '#model/protocol.ts';
import type { SettingConditions, ValueInForce } from '#model/unworkable-settings.ts';
import { countsVotes, numberSetting } from '#protocols/three-phase/node/settings.ts';

export const settingConditions: SettingConditions = {
  Vc: (config) => countsVotes({ config }),
  Va: (config) => countsVotes({ config }),
};

export function valuesInForce(env: Env): readonly ValueInForce[] {
  const keys = countsVotes(env) ? (['Vc', 'Va'] as const) : [];
  return keys.map((key) => ({ key, value: Math.min(numberSetting(env, key), env.servers.length), needs: null }));
}
