import { translate } from '#model/translation.ts';
import type { shardedStageStrings } from '#protocols/sharded/strings/stage.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof shardedStageStrings>('sharded-stage', {
  controller: '控制器',
  groups: (groups) => zh`副本组 ${list(groups)}`,
  leads: (groups) => zh`${list(groups)} Leader`,
  map: '分片配置',
  askMap: '在哪个组？',
  wrongGroup: '不在本组',
  pull: (ids) => `请发分片 ${list(ids)}`,
  shards: (ids) => `分片 ${list(ids)}`,
  delete: (ids) => `删除分片 ${list(ids)}`,
});
