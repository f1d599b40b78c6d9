import { translate } from '#model/translation.ts';
import type { redisLockSubjectStrings } from '#protocols/redis-lock/strings/subject.ts';

export const table = translate<typeof redisLockSubjectStrings>('redisLockSubject', {
  title: 'Redis 锁',
  question: '用带 TTL 的键做锁，安全吗？',
  aliases: ['Redis', 'SETNX', 'SET NX PX', 'TTL', 'failover', 'distributed lock', '故障切换', '主从切换', '分布式锁'],
});
