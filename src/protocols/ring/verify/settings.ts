import type { Env } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import {
  checkTimeout,
  type SettingConditions,
  type UnworkableSetting,
  type ValueInForce,
} from '#model/unworkable-settings.ts';
import { ROUNDS } from '#protocols/ring/node/coordinator.ts';
import { numberSetting, positionsIn } from '#protocols/ring/node/settings.ts';
import { splitList } from '#protocols/shared/kit/node/settings.ts';

/** A server that is listed in `positions` has exactly those tokens. */
export const settingConditions: SettingConditions = {
  tokens(config, servers = []) {
    const [listed, count] = [positionsIn({ config, servers }), numberSetting({ config }, 'tokens')];
    return servers.some((id) => (listed.get(id)?.length ?? count) === count);
  },
};

export function unworkableSettings(scenario: Scenario): readonly UnworkableSetting[] {
  const copies = numberSetting(scenario, 'copies');
  const members = new Set(splitList(scenario.config['members'])).size || scenario.servers.length;
  const quorums = (['writeQuorum', 'readQuorum'] as const).flatMap((setting): UnworkableSetting[] => {
    const needed = numberSetting(scenario, setting);
    if (needed > copies) return [{ kind: 'copies', setting, needed, available: copies }];
    return needed > members ? [{ kind: 'members', setting, needed, available: members }] : [];
  });
  const needsReplies = numberSetting(scenario, 'writeQuorum') > 1 || numberSetting(scenario, 'readQuorum') > 1;
  const wait = ROUNDS * numberSetting(scenario, 'replyTimeout');
  return needsReplies ? [...quorums, ...checkTimeout(scenario, 'replyTimeout', wait)] : quorums;
}

export function valuesInForce(env: Env): readonly ValueInForce[] {
  return [{ key: 'copies', value: Math.min(numberSetting(env, 'copies'), env.servers.length), needs: null }];
}
