import type { Env } from '#model/protocol.ts';
import type { ValueInForce } from '#model/unworkable-settings.ts';
import { numberSetting, TIMEOUT_TICKS, timeoutOf } from '#protocols/zookeeper-lock/node/settings.ts';

export function valuesInForce(env: Env): readonly ValueInForce[] {
  const asked = numberSetting(env, 'sessionTimeout');
  const value = timeoutOf(env);
  const tick = asked > value ? Math.ceil(asked / TIMEOUT_TICKS.most) : Math.floor(asked / TIMEOUT_TICKS.least);
  return [{ key: 'sessionTimeout', value, needs: ['tickTime', tick] }];
}
