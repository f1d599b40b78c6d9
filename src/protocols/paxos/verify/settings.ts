import type { Env } from '#model/protocol.ts';
import type { SettingConditions, ValueInForce } from '#model/unworkable-settings.ts';
import { assignRoles } from '#protocols/paxos/node/roles.ts';
import { numberSetting } from '#protocols/paxos/node/settings.ts';

export const settingConditions: SettingConditions = {
  gridColumns: ({ quorums }) => quorums === 'grid',
  phase1: ({ quorums }) => quorums === 'custom',
  phase2: ({ quorums }) => quorums === 'custom',
  electionTimeout: ({ distinguished }) => distinguished === true,
  heartbeat: ({ distinguished }) => distinguished === true,
};

export function valuesInForce(env: Env): readonly ValueInForce[] {
  if (env.config['quorums'] !== 'custom') return [];
  const roles = assignRoles(env);
  return (['phase1', 'phase2'] as const).map((key) => {
    const [asked, value] = [numberSetting(env, key), Number(roles[key])];
    return { key, value, needs: value > asked ? ['phase2', roles.acceptors.length + 1 - asked] : null };
  });
}
