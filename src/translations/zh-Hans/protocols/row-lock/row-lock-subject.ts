import { translate } from '#model/translation.ts';
import type { rowLockSubjectStrings } from '#protocols/row-lock/strings/subject.ts';

export const table = translate<typeof rowLockSubjectStrings>('rowLockSubject', {
  title: '数据库锁',
  question: '数据库里的一行能当锁用吗？',
  aliases: [
    'lock row',
    'SQL lock',
    'conditional update',
    'Kubernetes lease',
    'lease table',
    'distributed lock',
    '锁记录',
    'SQL 锁',
    '条件更新',
    'Kubernetes 租约',
    '租约表',
    '分布式锁',
  ],
});
