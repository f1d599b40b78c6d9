import { translate } from '#model/translation.ts';
import type { chubbySubjectStrings } from '#protocols/chubby/strings/subject.ts';

export const table = translate<typeof chubbySubjectStrings>('chubbySubject', {
  title: 'Chubby',
  question: '授予锁的 Master 不在了，锁如何保留下来？',
  aliases: [
    'Google Chubby',
    'lock service',
    'sequencer',
    'jeopardy',
    'grace period',
    'distributed lock',
    '谷歌 Chubby',
    '锁服务',
    '危险期',
    '宽限期',
    '分布式锁',
  ],
});
