import { translate } from '#model/translation.ts';
import type { redlockSubjectStrings } from '#protocols/redlock/strings/subject.ts';

export const table = translate<typeof redlockSubjectStrings>('redlockSubject', {
  title: 'Redlock',
  question: '在多数 Redis 主节点上加锁就安全了吗？',
  aliases: [
    'Redis',
    'Kleppmann',
    'antirez',
    'Sanfilippo',
    'fencing token',
    'distributed lock',
    '红锁',
    '防护令牌',
    '分布式锁',
  ],
});
