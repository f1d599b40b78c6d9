import { translate } from '#model/translation.ts';
import type { shardedSubjectStrings } from '#protocols/sharded/strings/subject.ts';

export const table = translate<typeof shardedSubjectStrings>('shardedSubject', {
  title: '分片存储',
  question: '客户端不停写入时，数据如何在副本组之间迁移？',
  aliases: [
    '分片',
    '重新分片',
    '再平衡',
    '分片迁移',
    '跨分片事务',
    'sharding',
    'shards',
    'resharding',
    'rebalancing',
    'shard migration',
    'cross-shard transaction',
  ],
});
