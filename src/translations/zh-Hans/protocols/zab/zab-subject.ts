import { translate } from '#model/translation.ts';
import type { zabSubjectStrings } from '#protocols/zab/strings/subject.ts';

export const table = translate<typeof zabSubjectStrings>('zabSubject', {
  title: 'ZAB',
  question: 'ZooKeeper 如何保证各节点的写入顺序一致？',
  aliases: [
    '原子广播',
    'ZooKeeper 原子广播',
    '快速 Leader 选举',
    '快速选举',
    'ZooKeeper',
    'ZooKeeper Atomic Broadcast',
    'atomic broadcast',
    'zxid',
    'fast leader election',
  ],
});
