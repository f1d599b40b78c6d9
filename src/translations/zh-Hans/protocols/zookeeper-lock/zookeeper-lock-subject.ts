import { translate } from '#model/translation.ts';
import type { zookeeperLockSubjectStrings } from '#protocols/zookeeper-lock/strings/subject.ts';

export const table = translate<typeof zookeeperLockSubjectStrings>('zookeeperLockSubject', {
  title: 'ZooKeeper 锁',
  question: '客户端如何借助会话排队获取锁？',
  aliases: [
    '临时节点',
    '顺序节点',
    '临时顺序节点',
    '会话',
    '监听',
    '分布式锁',
    'Curator',
    'ephemeral nodes',
    'sequential znodes',
    'sessions',
    'watches',
    'distributed lock',
  ],
});
