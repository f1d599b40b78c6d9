/** The stage's text for the sharded store. */
import { defineStrings } from '#model/language.ts';

export const shardedStageStrings = defineStrings('sharded-stage', {
  controller: 'controller',
  groups: (groups: readonly string[]) => `${groups.length === 1 ? 'group' : 'groups'} ${groups.join(', ')}`,
  leads: (groups: readonly string[]) => `leads ${groups.join(', ')}`,
  map: 'shard map',
  askMap: 'which group?',
  wrongGroup: 'wrong group',
  pull: (shard: number) => `send shard ${shard}`,
  shard: (shard: number) => `shard ${shard}`,
  delete: (shard: number) => `delete shard ${shard}`,
});
