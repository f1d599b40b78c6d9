import { translate } from '#model/translation.ts';
import type { etcdLockSubjectStrings } from '#protocols/etcd-lock/strings/subject.ts';

export const table = translate<typeof etcdLockSubjectStrings>('etcdLockSubject', {
  title: 'etcd 锁',
  question: '如何用租约和修订版本实现锁？',
  aliases: [
    'etcd mutex',
    'lease',
    'keep-alive',
    'revision',
    'fencing token',
    'distributed lock',
    'etcd 互斥锁',
    '租约',
    '续期',
    '修订版本',
    '防护令牌',
    '分布式锁',
  ],
});
