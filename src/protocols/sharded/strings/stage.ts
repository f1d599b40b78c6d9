/** The stage's text for the sharded store. */
import { plural } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

const shards = (ids: readonly number[]) => `${plural(ids.length, 'shard')} ${ids.join(', ')}`;

export const shardedStageStrings = defineStrings('sharded-stage', {
  controller: 'controller',
  groups: (groups: readonly string[]) => `${groups.length === 1 ? 'group' : 'groups'} ${groups.join(', ')}`,
  leads: (groups: readonly string[]) => `leads ${groups.join(', ')}`,
  map: 'shard map',
  askMap: 'which group?',
  wrongGroup: 'wrong group',
  pull: (ids: readonly number[]) => `send ${shards(ids)}`,
  shards,
  delete: (ids: readonly number[]) => `delete ${shards(ids)}`,
});
