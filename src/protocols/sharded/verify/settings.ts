import type { Env } from '#model/protocol.ts';
import type { ValueInForce } from '#model/unworkable-settings.ts';
import { membersOf } from '#protocols/sharded/node/layout.ts';
import { numberSetting } from '#protocols/sharded/node/settings.ts';

export function valuesInForce(env: Env): readonly ValueInForce[] {
  const joined = numberSetting(env, 'joined');
  return [
    { key: 'replicas', value: membersOf(env, 'g1').length, needs: null },
    { key: 'joined', value: Math.min(joined, numberSetting(env, 'groups')), needs: ['groups', joined] },
  ];
}
