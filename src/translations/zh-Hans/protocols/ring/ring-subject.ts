import { translate } from '#model/translation.ts';
import type { ringSubjectStrings } from '#protocols/ring/strings/subject.ts';

export const table = translate<typeof ringSubjectStrings>('ringSubject', {
  title: '哈希环（Dynamo）',
  question: '没有 Leader，副本如何收敛？',
  aliases: [
    'Dynamo',
    'Cassandra',
    'Riak',
    '无主复制',
    '最终一致性',
    '宽松 Quorum',
    '版本向量',
    'leaderless replication',
    'eventual consistency',
    'sloppy quorum',
    'version vectors',
  ],
});
