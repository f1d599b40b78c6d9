import type { Env } from '#model/protocol.ts';
import type { SettingConditions, ValueInForce } from '#model/unworkable-settings.ts';
import { SHORTEST_LEASE_TIMEOUTS, ttlOf } from '#protocols/etcd-lock/node/settings.ts';
import { forwards } from '#protocols/shared/locks/node/forwarding.ts';

export const settingConditions: SettingConditions = { requireLeader: (config) => forwards({ config }) };

export function valuesInForce(env: Env): readonly ValueInForce[] {
  const electionTimeout = Math.floor(Number(env.config['ttl']) / SHORTEST_LEASE_TIMEOUTS);
  return [{ key: 'ttl', value: ttlOf(env), needs: ['electionTimeout', electionTimeout] }];
}
