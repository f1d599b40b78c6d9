import { translate } from '#model/translation.ts';
import type { consulLockSubjectStrings } from '#protocols/consul-lock/strings/subject.ts';

export const table = translate<typeof consulLockSubjectStrings>('consulLockSubject', {
  title: 'Consul 锁',
  question: '会话和 lock-delay 能防住什么？',
  aliases: [
    'Consul sessions',
    'lock-delay',
    'health check',
    'HashiCorp',
    'distributed lock',
    'Consul 会话',
    '锁延迟',
    '健康检查',
    '分布式锁',
  ],
});
